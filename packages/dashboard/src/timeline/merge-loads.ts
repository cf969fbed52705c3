import type { AuditBody } from '@windrose/api'

type Action = AuditBody['actions'][number]
type Load = Extract<Action, { kind: 'configuration' }>

/** Servers that load a revision within this time follow the same change. */
const TOGETHER_MS = 120_000

/**
 * Makes one action of a revision that several servers loaded together. Only this server's own entry has the author and the reason,
 * so a server that followed later keeps its entry, with that reason.
 */
export function mergeLoads(actions: readonly Action[]): readonly Action[] {
  const copies = actions.map((action) => ({ ...action }))
  const own = copies.flatMap((copy) =>
    copy.kind === 'configuration' && copy.by !== '' && copy.error === null ? copy : [],
  )
  return copies.flatMap((action) => {
    if (action.kind !== 'configuration' || action.by !== '') return action
    const distance = ({ at }: Load): number => Math.abs(Date.parse(at) - Date.parse(action.at))
    const [same] = own
      .filter(({ revision, by }) => revision === action.revision && by !== 'start')
      .sort((a, b) => distance(a) - distance(b))
    if (same === undefined || distance(same) > TOGETHER_MS) return { ...action, reason: same?.reason }
    same.server += `, ${action.server}`
    // Users may be affected as soon as the first server has it.
    if (action.at < same.at) same.at = action.at
    return []
  })
}

/** A few words for a loaded configuration: the reason of its apply, or else its first change. */
export function describeLoadedConfiguration({ reason, changes, by, server }: Load): string {
  return reason ?? changes[0] ?? `${by === 'start' ? 'start' : 'reload'} of ${server}`
}
