import type { Metric } from '../../metrics/metric.ts'
import { readKernelUdpErrors } from './kernel-counters.ts'

/** Metrics of the machine that the server runs on. */
export const KERNEL_METRICS: readonly Metric<unknown>[] = [
  {
    name: 'windrose_kernel_udp_receive_errors_total',
    type: 'counter',
    help: 'UDP datagrams that the kernel failed to deliver, across all processes in the network namespace.',
    collect: () => readKernelUdpErrors().map(({ family, errors }) => ({ labels: { family }, value: errors })),
  },
  {
    name: 'windrose_kernel_udp_receive_buffer_errors_total',
    type: 'counter',
    help: 'UDP datagrams dropped because a receive buffer was full, across all processes in the network namespace.',
    collect: () =>
      readKernelUdpErrors().map(({ family, bufferErrors }) => ({ labels: { family }, value: bufferErrors })),
  },
]
