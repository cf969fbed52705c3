import type { SocketAddress } from '@windrose/config'
import { realClock } from '@windrose/system'
import { createMonitoringServer } from '../control/monitoring.ts'
import { listenHttp } from '../host/http/listen-http.ts'
import { collect } from '../metrics/metric.ts'
import { STANDALONE_AGENT_METRICS, type StandaloneAgent } from './agent-metrics.ts'

/** The state of an agent that its HTTP endpoint shows. */
export interface MonitoredAgent extends StandaloneAgent {
  /** Whether a server has published checks. */
  readonly hasChecks: () => boolean
  /** Whether another process uses the agent's name, so that servers ignore this one. */
  readonly isDisplaced: () => boolean
}

/** The HTTP endpoint of an agent: /metrics, /livez and /readyz, all read-only. */
export interface AgentEndpoint {
  /** `127.0.0.1:9153` */
  readonly address: string
  close(): Promise<void>
}

/** Opens the endpoint. Throws a ListenRefused if it cannot. */
export async function openAgentEndpoint(agent: MonitoredAgent, listen: SocketAddress): Promise<AgentEndpoint> {
  const server = createMonitoringServer(
    {
      readiness: () => whatIsMissing(agent),
      metrics: () => collect(STANDALONE_AGENT_METRICS, agent),
    },
    realClock,
  )
  const address = await listenHttp(server, listen, { what: 'the metrics', setting: '"--metrics"' })
  return { address, close: () => server.close() }
}

/** Why the agent is not ready: servers do not get its results, or it has nothing to probe. */
function whatIsMissing({ stats, stores, hasChecks, isDisplaced }: MonitoredAgent): readonly string[] {
  const reasons = stores.map(({ label, link }) => `${label}: ${link.reason}`)
  return [
    ...(stores.some(({ link }) => link.up) ? [] : [`a store: ${reasons.join('; ')}`]),
    ...(hasChecks() ? [] : ['checks: no server has published any']),
    ...(stats().isCut ? ['cut off: no control server answers'] : []),
    ...(isDisplaced() ? ['name: in use by another process, choose another --name'] : []),
  ]
}
