import type { StatusBody } from '@windrose/api'
import type { Sample, SampleJudge } from './sample.ts'
import { addressesOf } from './services.ts'
import { isHealthy, isOut } from './truth.ts'

/** A1, and its converse: no error names a client that has a healthy address. */
export function statusJudge(readProblems: (sample: Sample) => Promise<StatusBody['problems']>): SampleJudge {
  let known: { readonly state: State; readonly since: number } | undefined
  return async (sample) => {
    const { world, client, breaks } = sample
    const { now } = world.timeline
    const state = stateOf(sample)
    if (known?.state !== state) known = { state, since: now }
    if (now % STATUS_MS !== 0 || state === 'lacking') return
    const isOpen = state === 'open' || (state === 'unserved' && now - known.since < UNSERVED_MS)
    if (!world.demands('A1', isOpen && 'EC1')) return
    const { service, family, area } = client
    const subjects = ['', family === 'ipv4' ? ' over IPv4' : ' over IPv6'].flatMap((over) =>
      ['', ` in ${area}`].map((where) => `${service.name}${over}${where}`),
    )
    const error = (await readProblems(sample)).find(
      ({ kind, level, subject }) => kind === 'service_unhealthy' && level === 'error' && subjects.includes(subject),
    )
    if (state === 'unserved' && error === undefined) breaks('A1', 'it has no healthy address, and no error says so')
    if (state === 'served' && error !== undefined)
      breaks('A1', `it has a healthy address, but status says "${error.message}"`)
  }
}

/** `lacking`: it gets the other family, and needs none of its own. */
type State = 'served' | 'unserved' | 'lacking' | 'open'

function stateOf({ client: { service, pools, addresses, family }, facts }: Sample): State {
  if (addresses.map(facts).some(isHealthy)) return 'served'
  if (!addresses.map(facts).every(isOut)) return 'open'
  // Every client needs IPv4 if the service has it anywhere.
  const wanted = family === 'ipv4' ? service.pools.flatMap((pool) => addressesOf(pool, family)) : addresses
  const isWanted = wanted.map(facts).some(({ listing }) => listing === 'listed' || listing === 'unready')
  return isWanted || pools.every((pool) => pool.addresses.map(facts).every(isOut)) ? 'unserved' : 'lacking'
}

const UNSERVED_MS = 10_000
/** A status takes longer than all other questions together. */
export const STATUS_MS = 4000
