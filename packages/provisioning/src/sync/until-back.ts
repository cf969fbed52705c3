import type { StatusBody } from '@windrose/api'
import { CommandFailure, pause, progress } from '@windrose/terminal'
import { fromInside, storeUrl } from '../folder/addresses.ts'
import { type FolderMember, isServer } from '../folder/read-folder.ts'
import type { Baseline } from '../remote/inspect-machine.ts'
import { listLost } from '../setup/until-working.ts'

/** How a machine is doing. Each status is undefined if its server does not respond. */
export interface StatusPair {
  /** For an agent, that of a server. */
  readonly own: StatusBody | undefined
  /** That of another server, which is asked only if `own` has problems. */
  readonly other: StatusBody | undefined
}

interface Expectation {
  readonly member: FolderMember
  /** Its status before the step. A server without one is compared with the other server. */
  readonly before: Baseline | undefined
  /** The stores that are known to run. */
  readonly stores: readonly string[]
}

/** While the servers change, the parent zone lags behind. */
const OF_DELEGATION = ['delegation', 'name_server_unreachable']

/** Why a machine is not back yet. Empty if it is ready, has its stores, and has no new problem. */
export function listFaults({ own, other }: StatusPair, { member, before, stores }: Expectation): string[] {
  if (own === undefined) return [isServer(member) ? 'it does not respond to "windrose status"' : 'no server responds']
  const problems = own.problems.filter(({ kind, subject, service, about }) => {
    const isIn = (status: Baseline | undefined): boolean =>
      status?.problems.some((problem) => problem.kind === kind && problem.subject === subject) ?? false
    if (OF_DELEGATION.includes(kind) || isIn(before)) return false
    if (!isServer(member)) return subject.includes(`${member.vantage}/${member.name}`)
    if (before === undefined || before.isUnknown)
      return kind === 'revision_not_served' || (other !== undefined && !isIn(other))
    // A service may fail at any time. If another server sees that too, the step is not the cause.
    return !(isIn(other) && (service ?? about?.services ?? about?.site) !== undefined)
  })
  const messages = problems.map(({ kind, message }) => `new problem ${kind}: ${message}`)
  if (!isServer(member)) {
    const stateIn = (status: Baseline | undefined): string =>
      status?.agents.find(({ vantage, name }) => vantage === member.vantage && name === member.name)?.state ?? 'silent'
    const isBack = stateIn(own) === 'voting' || (stateIn(own) === 'cut off' && stateIn(before) !== 'voting')
    return isBack ? messages : [`the servers see it as ${stateIn(own)}`, ...messages]
  }
  const expected = [...stores, storeUrl(fromInside(member))]
  const wasUp = (url: string): boolean =>
    before?.stores.find(({ store }) => store === url)?.up ?? expected.includes(url)
  return [
    ...own.waitingFor.map((text) => `it waits for ${text}`),
    ...listLost(own.stores.filter(({ store }) => wasUp(store))),
    ...messages,
  ]
}

/** The others take a machine for alive until it has been silent for 8 s. */
export const STEADY_MS = 10_000
const BACK_MS = 120_000

/** Waits until `findFaults` has found no fault for `steadyMs`. Rejects with a CommandFailure. */
export async function untilBack(
  findFaults: () => Promise<readonly string[]>,
  steadyMs: number,
  waitMs: number = BACK_MS,
): Promise<void> {
  const deadline = performance.now() + waitMs
  for (let wellSince: number | undefined; ; await pause(wellSince === undefined ? 2000 : steadyMs)) {
    const askedAt = performance.now()
    const faults = await findFaults()
    wellSince = faults.length > 0 ? undefined : (wellSince ?? askedAt)
    if (wellSince !== undefined && askedAt - wellSince >= steadyMs) return
    const leftMs = deadline - performance.now()
    if (faults.length > 0 && leftMs > 0) progress(`waiting for at most ${Math.ceil(leftMs / 1000)} more seconds`)
    else if (faults.length > 0)
      throw new CommandFailure(
        `it is not well after ${waitMs / 1000} s:${faults
          .slice(0, 20)
          .map((fault) => `\n  ${fault}`)
          .join('')}`,
      )
  }
}
