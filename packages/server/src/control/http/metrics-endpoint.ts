import type { SocketAddress } from '@windrose/config'
import { watchLoopLag } from '../../host/metrics/loop-lag.ts'
import { BUILD_INFO, PROCESS_METRICS } from '../../host/metrics/process-metrics.ts'
import { collect } from '../../metrics/metric.ts'
import type { WatchParts } from '../watch-routes.ts'
import { createWatchServer } from '../watch-server.ts'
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
