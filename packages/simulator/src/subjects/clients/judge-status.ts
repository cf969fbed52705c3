import type { StatusBody } from '@windrose/api'
import { OUTSIDE } from '../../layout.ts'
import { KEPT, type Ruling } from '../../ruling.ts'
import { addressesOf } from '../services/services.ts'
import { type ClientSample, findHealthy, type SampleJudge } from './sample.ts'
import { isDead, isOut, isUnconfirmed } from './truth.ts'

/** Judges promise A1, and its converse: no error names a client that has a healthy address. */
export function statusJudge(readProblems: (sample: ClientSample) => Promise<StatusBody['problems']>): SampleJudge {
  let known: { readonly state: State; readonly since: number } | undefined
  let servedAt = Number.NEGATIVE_INFINITY
  return async (sample) => {
    const { world } = sample
    const { now } = world.timeline
    const state = stateOf(sample)
    if (known?.state !== state) known = { state, since: now }
    if (state === 'served') servedAt = now
    if (now % STATUS_MS !== 0) return
    if (state === 'lacking') return world.rule('A1', 'EC6')
    // A client that had an address within the last 10 s is not promised anything yet.
    if (state !== 'served' && now - servedAt < UNSERVED_MS) return
    const isOpen = state === 'open' || (state !== 'served' && now - known.since < waitMs(sample, state))
    const isCutOff = state === 'unconfirmed' && !world.network.reaches(sample.server.member, OUTSIDE)
    const exception = isOpen ? 'EC1' : isCutOff && 'EC7'
    world.rule('A1', exception || judgeProblems(sample, state, await readProblems(sample)))
  }
}

function judgeProblems({ client, breaks }: ClientSample, state: State, problems: StatusBody['problems']): Ruling {
  const { service, family, area } = client
  const subjects = ['', family === 'ipv4' ? ' over IPv4' : ' over IPv6'].flatMap((over) =>
    ['', ` in ${area}`].map((where) => `${service.name}${over}${where}`),
  )
  const error = problems.find(
    ({ kind, level, subject }) => kind === 'service_unhealthy' && level === 'error' && subjects.includes(subject),
  )
  const isNamed =
    error !== undefined || (state === 'unconfirmed' && problems.some(({ kind }) => kind === 'endpoints_unconfirmed'))
  if (state !== 'served') return isNamed ? KEPT : breaks('it has no healthy address, and no error says so')
  return error === undefined ? KEPT : breaks(`it has a healthy address, but status says "${error.message}"`)
}

/** `lacking`: it gets the other family, and needs none of its own. */
type State = 'served' | 'unserved' | 'unconfirmed' | 'lacking' | 'open'

function stateOf(sample: ClientSample): State {
  const { answer, facts } = sample
  const { service, pools, addresses, family } = sample.client
  if (findHealthy(sample) !== undefined) return 'served'
  // EC6: an empty answer for IPv6 may follow the site of IPv4.
  if (answer.length === 0 && family === 'ipv6' && service.missingFamily === 'same_site') return 'lacking'
  // EC14: while a manual failover is pending, a dead answer does not show that all other addresses are dead.
  const getsNone = answer.map(facts).every(isDead) && (service.policy !== 'manual' || answer.length === 0)
  if (!getsNone && !addresses.map(facts).every(isOut)) {
    return addresses.map(facts).every((fact) => isOut(fact) || isUnconfirmed(fact)) ? 'unconfirmed' : 'open'
  }
  // Every client needs IPv4 if the service has it anywhere.
  const wanted = family === 'ipv4' ? service.pools.flatMap((pool) => addressesOf(pool, family)) : addresses
  const isWanted = wanted.map(facts).some(({ listing }) => listing === 'listed' || listing === 'unready')
  const isOnlyFamily = pools.every((pool) => addressesOf(pool, family).length === pool.addresses.length)
  return isWanted || isOnlyFamily || pools.every((pool) => pool.addresses.map(facts).every(isOut))
    ? 'unserved'
    : 'lacking'
}

/** An outage of endpoints that were up is reported at once. Other clients may wait for a first verdict, or for a stale one. */
function waitMs({ client, facts }: ClientSample, state: State): number {
  const all = client.addresses.map(facts)
  const hasFallen = all.every(isOut) && all.some(({ listing, result }) => listing === 'listed' && result === 'down')
  return state === 'unserved' && hasFallen ? 0 : UNSERVED_MS
}

const UNSERVED_MS = 10_000
/** How often the judges read a server's status, which takes longer than all other questions together. */
export const STATUS_MS = 4000
