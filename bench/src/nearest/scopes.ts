import type { Prefix } from '@windrose/ip'
import { mean, standardError } from '../measure/statistics.ts'
import type { RunningPeer } from '../peers/peer.ts'
import { OTHER_VERSION } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { type Bench, withPeers } from '../suites/bench.ts'
import { WORLD } from '../world/world.ts'
import { ALL_SETS, type Company, REGIONS, sampleOf } from './company.ts'
import { askAll, nearestServices } from './services.ts'

/** The client subnets of one row. */
export interface Networks {
  readonly name: string
  readonly subnets: readonly Prefix[]
  /** The goal for the bits by which their scopes are narrower. */
  readonly maxBits?: number
}

/** Compares the ECS scopes of the sample. This build serves all services, and the build with the command `other` only the sample. */
export function compareScopes(
  bench: Bench,
  company: Company,
  other: string,
  all: readonly Networks[],
): Promise<Section> {
  const sets = ALL_SETS.slice(0, company.services)
  const sample = sampleOf(company)
  const sampled = sample.map((service) => sets[service]!)
  const peers = [nearestServices(REGIONS, sets), nearestServices(REGIONS, sampled, { command: other })]
  return withPeers(
    bench,
    peers.map((peer) => ({ peer, world: WORLD })),
    async ([server, otherServer]) => {
      const results = []
      for (const networks of all) {
        const own = await meanScopes(server!, sample, networks)
        const others = await meanScopes(otherServer!, [...sample.keys()], networks)
        results.push({ ...networks, own, others, bits: own.map((scope, i) => scope - others[i]!) })
      }
      return {
        title: 'Scopes',
        text: `The mean length of the ECS scope, for ${sample.length} of ${sets.length.toLocaleString('en')} services. The difference has its standard error among the services.`,
        columns: ['networks', 'windrose', OTHER_VERSION, 'bits narrower', 'in the worst service'],
        rows: results.map(({ name, subnets, own, others, bits }) => [
          `${subnets.length.toLocaleString('en')} ${name}`,
          ...[own, others].map((scopes) => mean(scopes).toFixed(2)),
          `${mean(bits).toFixed(2)} ± ${standardError(bits).toFixed(2)}`,
          Math.max(...bits).toFixed(2),
        ]),
        goals: results.flatMap(({ name, bits, maxBits: max }) =>
          max === undefined ? [] : { what: `mean scope, ${name}: narrower by`, value: mean(bits), max, unit: ' bit' },
        ),
      }
    },
  )
}

async function meanScopes(server: RunningPeer, services: readonly number[], { subnets }: Networks): Promise<number[]> {
  const means: number[] = []
  for (const service of services)
    means.push(mean((await askAll(server, REGIONS, service, subnets)).map(({ scope }) => scope)))
  return means
}
