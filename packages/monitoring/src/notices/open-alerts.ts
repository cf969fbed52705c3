/*
 * A change of an open alert wakes nobody, so each update is an alert of its own at PagerDuty and Alertmanager. This file says which
 * harms each of these alerts stands for, and when it is over (A7).
 */
import { Memo } from '@windrose/system'
import type { OpenAlert, SentNotice } from './sent-notices.ts'

/** The alerts that were open after a notice, or that an end has resolved. The oldest comes first. */
export function alertsOf(sent: Omit<SentNotice, 'at'> | undefined): readonly OpenAlert[] {
  if (sent === undefined) return []
  // Without a list, as in an attempt, the first update and the newest ones count as open, and each stands for all harms.
  const { alerts, update = 0, harms = '' } = sent
  const length = Math.min(update + 1, OPEN_MAX)
  return alerts ?? Array.from({ length }, (_, i) => ({ update: i === 0 ? 0 : update + 1 - length + i, harms }))
}

/** The keys of all harms that these alerts stand for. */
export function harmKeysIn(alerts: readonly OpenAlert[]): ReadonlySet<string> {
  return KEYS.of(alerts, [], () => new Set(alerts.flatMap(harmKeysOf)))
}

const KEYS = new Memo<ReadonlySet<string>>()

/** Lists the keys of the harms that an alert covers. */
export function harmKeysOf({ harms }: OpenAlert): readonly string[] {
  return harms === '' ? [] : harms.split(' ')
}

/** Adds an alert. If that makes too many, an old one is displaced, and the oldest of its severity takes over its harms. */
export function addAlert(
  before: readonly OpenAlert[],
  added: OpenAlert,
  tickets: readonly number[],
): Readonly<Record<'open' | 'displaced', readonly OpenAlert[]>> {
  const all = [...before, added]
  if (all.length <= OPEN_MAX) return { open: all, displaced: [] }
  const heirOf = ({ update }: OpenAlert): OpenAlert =>
    all.find((candidate) => tickets.includes(candidate.update) === tickets.includes(update))!
  const displaced = all.find((candidate) => heirOf(candidate) !== candidate)!
  const heir = heirOf(displaced)
  const joined = { ...heir, harms: [...harmKeysIn([heir, displaced])].join(' ') }
  return {
    open: all.filter((candidate) => candidate !== displaced).with(all.indexOf(heir), joined),
    displaced: [displaced],
  }
}

/**
 * The alerts that can end while others stay open. `lasting` has the keys of the harms that any server sees. `attempts` are the updates
 * that the receiver may have got, although a response was lost or the fleet was split. The harms in `shared` need no alert
 * of their own.
 */
export function findOver(
  open: readonly OpenAlert[],
  attempts: readonly number[],
  lasting: ReadonlySet<string>,
  shared?: Pick<ReadonlySet<string>, 'has'>,
): readonly OpenAlert[] {
  // The last alerts end with their incident, whose notice says how it has ended.
  if (lasting.size === 0) return []
  // A harm without an alert is about to get one. Until then it may be in any: the sides of a split give one number to different harms.
  const told = harmKeysIn(open)
  if (lasting.values().some((key) => !told.has(key) && !shared?.has(key))) return []
  const unconfirmed = attempts.filter((update) => !open.some((alert) => alert.update === update))
  return [
    ...open.filter((alert) => !harmKeysOf(alert).some((key) => lasting.has(key))),
    ...unconfirmed.map((update) => ({ update, harms: '' })),
  ]
}

/** The entry of a notice after some of its alerts were resolved. */
export function withoutAlerts(sent: SentNotice, updates: readonly number[]): SentNotice {
  const alerts = alertsOf(sent).filter(({ update }) => !updates.includes(update))
  const harms = (sent.harms ?? '').split(' ').filter((key) => harmKeysIn(alerts).has(key))
  return { ...sent, alerts, harms: harms.join(' ') }
}

const OPEN_MAX = 10
