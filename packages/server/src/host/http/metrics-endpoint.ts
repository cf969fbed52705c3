import type { Monitored } from '@windrose/core'
import { collectMetrics, createMonitoringServer } from '@windrose/core'
import type { SocketAddress } from '@windrose/ip'
import { realClock } from '@windrose/system'
import { watchLoopLag } from '../metrics/loop-lag.ts'
import { PROCESS_METRICS } from '../metrics/process-metrics.ts'
import { listenHttp } from './listen-http.ts'

/**
 * Serves /metrics, /livez and /readyz for a verb with `--metrics`, and adds the metrics of the process to the given ones. Throws a
 * ListenRefused if it cannot.
 */
export async function openMetricsEndpoint(
  { readiness, metrics }: Monitored,
  listen: SocketAddress,
): Promise<{ readonly address: string; close(): Promise<void> }> {
  const parts = { startedAt: Date.now(), loopLag: watchLoopLag() }
  const server = createMonitoringServer(
    {
      readiness,
      metrics: () => [...metrics(), ...collectMetrics(PROCESS_METRICS, parts)],
    },
    realClock,
  )
  server.addHook('onClose', async () => parts.loopLag.stop())
  const address = await listenHttp(server, listen, { what: 'the metrics', setting: '"--metrics"' })
  return { address, close: () => server.close() }
}
