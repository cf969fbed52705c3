import type { NotifyTarget } from '../configuration.ts'
import { NOTIFY_DEFAULTS } from '../schema/notify.ts'

/** Gives each receiver the `problems` and the `page_after` that suit its kind, unless it sets them. */
export function withReceiverDefaults(targets: readonly NotifyTarget[]): readonly NotifyTarget[] {
  const withTickets = targets.filter((target) =>
    target.problems === undefined ? !mayRing(target) : target.problems === 'ticket',
  )
  return targets.map((target) => ({
    problems: mayRing(target) && withTickets.some((other) => covers(other, target)) ? 'off' : 'ticket',
    pageAfterMs: isReadByPeople(target) ? NOTIFY_DEFAULTS.pageAfterMs : 0,
    ...target,
  }))
}

/** Such a receiver may wake somebody for a ticket as it does for a page. */
function mayRing(target: NotifyTarget): boolean {
  return target.kind === 'command' || target.format === 'pagerduty'
}

/** A program may act on each message, and Alertmanager groups and delays by its own rules. */
function isReadByPeople(target: NotifyTarget): boolean {
  return target.kind === 'url' && target.format !== 'json' && target.format !== 'alertmanager'
}

/** Whether `wide` gets every ticket that `narrow` would get. The chat of one team does not hear of a lost store. */
function covers(wide: NotifyTarget, narrow: NotifyTarget): boolean {
  if (wide.team !== undefined && wide.team !== narrow.team) return false
  const { services } = wide
  if (services === undefined) return true
  return wide.team === narrow.team && narrow.services?.every((pattern) => services.includes(pattern)) === true
}
