import type { EndpointIndex } from '@windrose/fleet'
import {
  cellVerdict,
  DRAINED,
  FLAPPING,
  FORCED,
  isPassiveCell,
  PASSIVE,
  RESULT_MASK,
  Verdict,
} from '@windrose/steering'
import type { Server } from '../server.ts'
import { VERDICT_WORDS } from '../transition-log.ts'
import type { Metric } from './metric.ts'
import { printLabels } from './print-metrics.ts'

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
    isPassiveCell(cell) ? `windrose_endpoint_passive{${labels}} 1\n` : '',
  ),
  perEndpoint(
    'windrose_endpoint_override',
    '1 for an endpoint under an override, by action: drain, down or up.',
    (labels, cell) => {
      if ((cell & (DRAINED | FORCED)) === 0) return ''
      const action = (cell & DRAINED) !== 0 ? 'drain' : VERDICT_WORDS[cellVerdict(cell)]
      return `windrose_endpoint_override{${labels},action="${action}"} 1\n`
    },
    ['action'],
  ),
]

/** `print` returns the lines of an endpoint from its labels and its cell. Only the bits in SHOWN may matter. */
function perEndpoint(
  name: string,
  help: string,
  print: (labels: string, cell: number) => string,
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
      const blocks = kept.get(endpointIndex) ?? []
      kept.set(endpointIndex, blocks)
      for (let start = 0, i = 0; start < endpoints.length; start += BLOCK, i++) {
        const present = table.health.cells.subarray(start, Math.min(start + BLOCK, endpoints.length))
        if (blocks[i] === undefined || !printsSame(blocks[i]!.cells, present)) {
          const cells = present.slice()
          const lines = Array.from(cells, (cell, at) => print(labelsOf(configuration, start + at), cell))
          blocks[i] = { cells, lines: Buffer.from(lines.join('')) }
        }
        yield blocks[i]!.lines
      }
    },
  }
}

interface Block {
  readonly cells: Uint32Array
  readonly lines: Uint8Array
}

const BLOCK = 512

const SHOWN = RESULT_MASK | FLAPPING | DRAINED | FORCED | PASSIVE

function printsSame(before: Uint32Array, present: Uint32Array): boolean {
  for (let i = 0; i < before.length; i++) if (((before[i]! ^ present[i]!) & SHOWN) !== 0) return false
  return true
}

function labelsOf({ services, sites, endpoints }: EndpointIndex['configuration'], index: number): string {
  const { endpoint, service, site } = endpoints[index]!
  return printLabels({ service: services[service]!.name, site: sites[site]!.name, endpoint: endpoint.label })
}
