import { controllerMetrics } from '../../packages/cli/src/kubernetes/controller-metrics.ts'
import type { MetricFamily } from '../../packages/core/src/metrics/format-metrics.ts'
import { STANDALONE_AGENT_METRICS } from '../../packages/server/src/agent/start-agent.ts'
import { listMetrics } from '../../packages/server/src/testing/server.ts'
import { type Blocks, formatCode, formatTable, markCode } from './blocks.ts'

type Declared = Omit<MetricFamily, 'samples'>

/** The sections of the page on metrics. A metric stands in the first one that matches its name, without `windrose_`. */
const SECTIONS: Readonly<Record<string, RegExp>> = {
  queries: /^(dns|zone_transfers|steered|answer|udp|send|query_log|thread)/,
  probes: /^agent/,
  configuration: /^(build|ready|config|rollout|notifications|credential|zones|geo|alias|source)/,
  process: /^(process|event_loop|kernel|time)/,
  controller: /^kubernetes/,
  health: /./,
}

const NEVER = { success: 0, failure: 0 }

/** The tables of metrics. Each feature of a server declares its own metrics, so this starts a server without sockets to get them all. */
export async function metricBlocks(): Promise<Blocks> {
  const idle = { watches: [], outcomes: [], unresolvedNames: 0, requests: NEVER, sentAt: 0, events: NEVER }
  const all: Declared[] = [...(await listMetrics()), ...STANDALONE_AGENT_METRICS, ...controllerMetrics(idle)]
  const metrics = [...new Map(all.map((metric) => [metric.name, metric])).values()].sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )
  const sectionOf = ({ name }: Declared): string | undefined =>
    Object.keys(SECTIONS).find((section) => SECTIONS[section]!.test(name.replace('windrose_', '')))
  return Object.fromEntries(
    Object.keys(SECTIONS).map((section) => [
      section,
      formatMetrics(metrics.filter((metric) => sectionOf(metric) === section)),
    ]),
  )
}

function formatMetrics(metrics: readonly Declared[]): string {
  return formatTable(
    ['metric', 'type', 'labels', 'meaning'],
    metrics.map(({ name, type, labelNames = [], help }) => [
      `\`${name}\``,
      type,
      formatCode(labelNames),
      markCode(help),
    ]),
  )
}
