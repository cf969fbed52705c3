import type { EndpointIndex } from '@windrose/fleet'
import type { EndpointHealth } from '@windrose/steering'
import { cellVerdict, healthOf, isDrained, Verdict } from '@windrose/steering'
import type { Server } from '../server.ts'
import { VERDICT_WORDS } from '../transition-log.ts'
import { formatLabels } from './format-metrics.ts'
import type { Metric } from './metric.ts'

/**
 * Metrics of single endpoints. There may be a hundred thousand, and few change between two scrapes. So their lines are cached in
 * blocks of endpoints, until the verdict or the override of an endpoint in the block changes.
 */
export const ENDPOINT_METRICS: readonly Metric<Server>[] = [
  perEndpoint(
    'windrose_endpoint_up',
    '1 while the verdict of an endpoint is up, overrides included; 0 while it is flapping, passive or down. No sample while it is unknown.',
    (labels, cell) =>
      cellVerdict(cell) === Verdict.unknown
        ? ''
        : `windrose_endpoint_up{${labels}} ${cellVerdict(cell) === Verdict.up ? 1 : 0}\n`,
  ),
  perEndpoint('windrose_endpoint_passive', '1 for an endpoint that is alive, but passive.', (labels, cell) =>
    cell.state === 'passive' ? `windrose_endpoint_passive{${labels}} 1\n` : '',
  ),
  perEndpoint(
    'windrose_endpoint_override',
    '1 for an endpoint under an override, by action: drain, down or up.',
    (labels, cell) => {
      if (!isDrained(cell) && !cell.isForced) return ''
      const action = isDrained(cell) ? 'drain' : VERDICT_WORDS[cellVerdict(cell)]
      return `windrose_endpoint_override{${labels},action="${action}"} 1\n`
    },
    ['action'],
  ),
]

/** `format` returns the lines of an endpoint from its labels and its cell. Only what `shownKey` covers may matter. */
function perEndpoint(
  name: string,
  help: string,
  format: (labels: string, cell: EndpointHealth) => string,
  moreLabels: readonly string[] = [],
): Metric<Server> {
  const kept = new WeakMap<EndpointIndex, Block[]>()
  return {
    name,
    type: 'gauge',
    labelNames: ['service', 'site', 'endpoint', ...moreLabels],
    help,
    isPerEndpoint: true,
    *collect({ fleet: { endpointIndex } }) {
      const { configuration, endpoints, table } = endpointIndex
      const blocks = kept.getOrInsert(endpointIndex, [])
      for (let start = 0, i = 0; start < endpoints.length; start += BLOCK, i++) {
        const length = Math.min(BLOCK, endpoints.length - start)
        const keyAt = (at: number): number => shownKey(healthOf(table.health, start + at))
        if (!blocks[i]?.keys.every((key, at) => key === keyAt(at))) {
          const keys = Uint8Array.from({ length }, (_, at) => keyAt(at))
          const lines = Array.from(keys, (_, at) =>
            format(labelsOf(configuration, start + at), healthOf(table.health, start + at)),
          )
          blocks[i] = { keys, lines: Buffer.from(lines.join('')) }
        }
        yield blocks[i]!.lines
      }
    },
  }
}

interface Block {
  readonly keys: Uint8Array
  readonly lines: Uint8Array
}

const BLOCK = 512

/** A number that is equal for cells with the same lines. */
function shownKey(cell: EndpointHealth): number {
  return cellVerdict(cell) + (cell.state === 'passive' ? 4 : 0) + (isDrained(cell) ? 8 : 0) + (cell.isForced ? 16 : 0)
}

function labelsOf({ services, sites, endpoints }: EndpointIndex['configuration'], index: number): string {
  const { endpoint, service, site } = endpoints[index]!
  return formatLabels({ service: services[service]!.name, site: sites[site]!.name, endpoint: endpoint.label })
}
