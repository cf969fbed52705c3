import { EdnsOption, type Name, parseClientSubnet, Rtype, readName } from '@windrose/dns'
import { askServer } from '@windrose/dns-client'
import type { Prefix } from '@windrose/ip'
import { numberedLabel } from '../load/query-set.ts'
import type { Peer, RunningPeer } from '../peers/peer.ts'
import { COMMAND, serveCommand, windrose, writeConfiguration } from '../peers/windrose.ts'
import { ZONE } from '../world/world.ts'

/** Degrees north and east, by the name of the site. */
export type Sites = Readonly<Record<string, readonly [number, number]>>

/** The sites of one `nearest` service. */
export type SiteSet = readonly string[]

/** windrose with a `nearest` service and a numbered name for each set. The last octet of an address is the number of its site. */
export function nearestServices(
  sites: Sites,
  sets: readonly SiteSet[],
  { command = COMMAND, geo = {} }: { readonly command?: string; readonly geo?: object } = {},
): Peer {
  const names = Object.keys(sites)
  const pools = (set: SiteSet) =>
    Object.fromEntries(
      set.map((site) => [site, [`192.0.2.${names.indexOf(site)}`, `2001:db8::${names.indexOf(site)}`]]),
    )
  const byLabel = (make: (set: SiteSet, label: string) => unknown) =>
    Object.fromEntries(sets.map((set, i) => [numberedLabel('g#', i), make(set, numberedLabel('g#', i))]))
  const settings = {
    geo,
    // A site without a pool would cause a warning.
    sites: Object.fromEntries([...new Set(sets.flat())].map((site) => [site, { at: sites[site] }])),
    services: byLabel((set) => ({ policy: 'nearest', pools: pools(set) })),
    zones: { [ZONE]: { records: 'zone', steer: byLabel((_, label) => label) } },
  }
  const yaml = Object.entries(settings)
    .map(([key, value]) => `${key}: ${JSON.stringify(value)}\n`)
    .join('')
  return {
    ...windrose,
    // A build that compiles a map for each set needs minutes for a thousand sets.
    startMs: 120_000 + 500 * new Set(sets).size,
    prepare: (world, place) => {
      writeConfiguration(yaml, '@ 60 SOA ns hostmaster 1 1h 15m 1w 30s\n@ 60 NS ns.invalid.\n', { world, place })
      return serveCommand(place, command)
    },
  }
}

/** The site of an answer, and the length of its ECS scope. */
export interface Answer {
  readonly site: string
  readonly scope: number
}

const AT_ONCE = 50

/** Asks a server of `nearestServices` for the service with this number, once with each client subnet. */
export async function askAll(
  { target }: RunningPeer,
  sites: Sites,
  service: number,
  subnets: readonly Prefix[],
): Promise<readonly Answer[]> {
  const names = Object.keys(sites)
  const qname = readName(`${numberedLabel('g#', service)}.${ZONE}.`) as Name
  const ask = async (client: Prefix): Promise<Answer> => {
    const { answers, edns } = await askServer({ ...target, qname, qtype: Rtype.A, timeoutMs: 10_000, client })
    const option = edns?.options.find(({ code }) => code === EdnsOption.CLIENT_SUBNET)
    if (answers[0] === undefined || option === undefined)
      throw new Error(`the answer of service ${service} has no address or no client subnet`)
    return { site: names[answers[0].rdata[3]!]!, scope: parseClientSubnet(option.data)!.scopeLength }
  }
  const answers: Answer[] = []
  for (let i = 0; i < subnets.length; i += AT_ONCE)
    answers.push(...(await Promise.all(subnets.slice(i, i + AT_ONCE).map(ask))))
  return answers
}
