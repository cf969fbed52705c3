import type { SocketAddress } from '@windrose/config'
import type { WatchParts } from '../control/routes/watch.ts'
import { createWatchServer } from '../control/watch-server.ts'
import { watchLoopLag } from '../metrics/loop-lag.ts'
import { collect } from '../metrics/metric.ts'
import { BUILD_INFO, PROCESS_METRICS } from '../metrics/process-metrics.ts'
import { listenHttp } from './listen-http.ts'

/**
 * Serves /metrics, /livez and /readyz for a verb with `--metrics`, and adds the metrics of the process to the given ones. Throws a
 * ListenRefused if it cannot.
 */
export async function openMetricsEndpoint(
  { readiness, metrics }: WatchParts,
  listen: SocketAddress,
): Promise<{ readonly address: string; close(): Promise<void> }> {
  const parts = { startedAt: Date.now(), loopLag: watchLoopLag() }
  const server = createWatchServer({
    readiness,
    metrics: () => [...metrics(), ...collect([BUILD_INFO, ...PROCESS_METRICS], parts)],
  })
  server.addHook('onClose', async () => parts.loopLag.stop())
  const address = await listenHttp(server, listen, { what: 'the metrics', setting: '"--metrics"' })
  return { address, close: () => server.close() }
}
