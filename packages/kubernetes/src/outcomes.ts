import { printableText, printFirst } from '@windrose/text'
import type { ObjectPlan } from './plan-lists.ts'

/** What has become of an object: the content of its Event. */
export interface ObjectOutcome {
  readonly reason: 'Published' | 'NoAddress' | 'Refused' | 'Invalid'
  /** One printable line that fits into an Event. */
  readonly message: string
}

/** Undefined while the outcome is open. The reason is the worst of what has happened, and the message has all of it. */
export function outcomeOf(
  { object, hosts, addresses, lack, isPending }: ObjectPlan,
  refused: ReadonlyMap<string, string>,
  site: string,
): ObjectOutcome | undefined {
  if (isPending) return undefined
  const offered = addresses.length === 0 ? [] : hosts
  const refusals = offered.flatMap((host) => (refused.has(host) ? `${host} refused: ${refused.get(host)}` : []))
  const published = offered.filter((host) => !refused.has(host))
  const weight = object.weight === 1 ? '' : ` with weight ${object.weight}`
  const parts = [
    ...object.problems,
    ...refusals,
    ...(lack === undefined ? [] : [lack]),
    ...(published.length === 0
      ? []
      : [`${printFirst(published, NAMED)} published at site ${site}${weight}: ${printFirst(addresses, NAMED)}`]),
  ]
  const failure = object.problems.length > 0 ? 'Invalid' : refusals.length > 0 ? 'Refused' : undefined
  return {
    reason: failure ?? (published.length === 0 ? 'NoAddress' : 'Published'),
    message: printableText(parts.join('; '), 1000),
  }
}

const NAMED = 8
