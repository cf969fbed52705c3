import { readFileSync } from 'node:fs'
import type { Metric } from '@windrose/core'

/** Metrics of the machine that the server runs on. */
export const KERNEL_METRICS: readonly Metric<unknown>[] = [
  {
    name: 'windrose_kernel_udp_receive_errors_total',
    type: 'counter',
    labelNames: ['family'],
    help: 'UDP datagrams that the kernel failed to deliver, across all processes in the network namespace.',
    collect: () => readKernelUdpErrors().map(({ family, errors }) => ({ labels: { family }, value: errors })),
  },
  {
    name: 'windrose_kernel_udp_receive_buffer_errors_total',
    type: 'counter',
    labelNames: ['family'],
    help: 'UDP datagrams dropped because a receive buffer was full, across all processes in the network namespace.',
    collect: () =>
      readKernelUdpErrors().map(({ family, bufferErrors }) => ({ labels: { family }, value: bufferErrors })),
  },
]

/** UDP datagrams that the kernel could not deliver in this network namespace, since it was created. */
interface KernelUdpErrors {
  readonly family: 'ipv4' | 'ipv6'
  /** `InErrors`: all errors. */
  readonly errors: number
  /** `RcvbufErrors`: the receive buffer was full. */
  readonly bufferErrors: number
}

/** Reads the kernel's counters of UDP errors; empty if the system has none. */
export function readKernelUdpErrors(): readonly KernelUdpErrors[] {
  // With ProcSubset=pid, as in the shipped unit, there is no /proc/net.
  const ipv4 = read('/proc/self/net/snmp')
  const ipv6 = read('/proc/self/net/snmp6')
  return [...(ipv4 === undefined ? [] : parseSnmp(ipv4)), ...(ipv6 === undefined ? [] : parseSnmp6(ipv6))]
}

/** Reads the two lines `Udp:`: the first has the names, the second the numbers. */
export function parseSnmp(text: string): readonly KernelUdpErrors[] {
  const [names, numbers] = text
    .split('\n')
    .filter((line) => line.startsWith('Udp: '))
    .map((line) => line.split(' '))
  const value = (name: string): number => Number(numbers?.[names?.indexOf(name) ?? -1])
  return knownOnly({ family: 'ipv4', errors: value('InErrors'), bufferErrors: value('RcvbufErrors') })
}

/** Reads lines with one name and one number each. */
export function parseSnmp6(text: string): readonly KernelUdpErrors[] {
  const value = (name: string): number => Number(new RegExp(`^${name}\\s+(\\d+)$`, 'm').exec(text)?.[1])
  return knownOnly({ family: 'ipv6', errors: value('Udp6InErrors'), bufferErrors: value('Udp6RcvbufErrors') })
}

function knownOnly(errors: KernelUdpErrors): readonly KernelUdpErrors[] {
  return Number.isNaN(errors.errors + errors.bufferErrors) ? [] : [errors]
}

function read(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return undefined
  }
}
