import { formatFirst, printableText } from '@windrose/text'
import type { ObjectPlan } from './plan-lists.ts'

/** What has become of an object: the content of its Event. */
export interface ObjectOutcome {
  readonly reason: 'Published' | 'NotReady' | 'NoAddress' | 'Refused' | 'Invalid' | 'Withdrawn'
  /** One printable line that fits into an Event. */
  readonly message: string
}

/**
 * The outcome of an object; undefined while it is open. The reason is the worst of what has happened, and the message has all of it.
 * `refused` has the server's reasons, by `HOST` or by `HOST ADDRESS`.
 */
export function objectOutcomeOf(
  { object, hosts, unready, addresses, problems, lack, isPending }: ObjectPlan,
  refused: ReadonlyMap<string, string>,
  site: string,
): ObjectOutcome | undefined {
  const { state, weight } = object.publication
  if (isPending) return undefined
  const refusals = new Set<string>()
  const isTaken = (key: string, name: string): boolean => {
    if (refused.has(key)) refusals.add(`${name} refused: ${refused.get(key)}`)
    return !refused.has(key)
  }
  const names = addresses.length === 0 ? [] : hosts.filter((host) => isTaken(host, host))
  const taken = addresses.filter((address) => names.some((host) => isTaken(`${host} ${address}`, address)))
  const isPublished = taken.length > 0
  const where = `at site ${site}${weight === 1 ? '' : ` with weight ${weight}`}`
  const parts: readonly (readonly [ObjectOutcome['reason'], string])[] = [
    ...problems.map((text) => ['Invalid', text] as const),
    ...(state === 'withdrawn' ? [['Withdrawn', `no longer published at site ${site}`] as const] : []),
    ...[...refusals].map((text) => ['Refused', text] as const),
    ...(isPublished && unready.length > 0
      ? [['NotReady', `no ready pod for ${formatFirst(unready, NAMED)}`] as const]
      : []),
    ...(lack === undefined ? [] : [[isPublished ? 'Published' : 'NoAddress', lack] as const]),
    ...(isPublished
      ? [['Published', `${formatFirst(names, NAMED)} published ${where}: ${formatFirst(taken, NAMED)}`] as const]
      : []),
  ]
  return {
    reason: parts[0]?.[0] ?? 'NoAddress',
    message: printableText(parts.map(([, text]) => text).join('; '), 1000),
  }
}

/** Whether somebody has to change the object, the token or the configuration. */
export function isRefusal({ reason }: ObjectOutcome): boolean {
  return reason === 'Refused' || reason === 'Invalid'
}

const NAMED = 8
