import type { DestinationsBody, IncidentBody } from '@windrose/api'
import { formatPercent } from '@windrose/text'
import { WEIGHT_WORDS } from './traffic-words.ts'

/** A period in epoch milliseconds. Its end is infinite while none is known. */
export interface IncidentTimeSpan {
  readonly from: number
  readonly to: number
}

/** When the site of an incident failed its checks, oldest first. A record without periods counts as one failure. */
export function outagesOf({ outages, downAt, upAt }: IncidentBody): readonly IncidentTimeSpan[] {
  return readSpans(outages ?? [{ from: downAt, to: upAt }], upAt)
}

/** When new connections could fail because of an incident, oldest first. The last period may end in the future. */
export function errorsOf({ errors, firstFailureAt, cachesExpireAt, upAt }: IncidentBody): readonly IncidentTimeSpan[] {
  return readSpans(errors ?? [{ from: firstFailureAt, to: cachesExpireAt }], upAt)
}

/** When the last cached answers with the site expire while it is down, in epoch milliseconds. After a recovery they do no harm. */
export function expiriesOf(incident: IncidentBody): readonly number[] {
  const outages = outagesOf(incident)
  // Errors also end when a service that could not leave the site recovers.
  const ends = errorsOf(incident).flatMap(({ to }) => (to <= Date.parse(incident.cachesExpireAt) ? to : []))
  return ends.filter((at) => outages.some(({ from, to }) => from < at && at < to))
}

function readSpans(periods: NonNullable<IncidentBody['errors']>, upAt: string | null): readonly IncidentTimeSpan[] {
  const read = (time: string | null): number => (time === null ? Infinity : Date.parse(time))
  return periods.map(({ from, to }) => ({ from: read(from), to: Math.min(read(to), read(upAt)) }))
}

/** The share of a service's clients that an incident has moved, to all these destinations together. */
export function movedShare(moved: readonly { readonly share: number }[]): number {
  return moved.reduce((sum, { share }) => sum + share, 0)
}

/** Says where the clients of a service went: `25 % of recent queries of web rerouted, mostly to iad`. */
export function formatRerouted(service: string, { by, moved }: DestinationsBody): string {
  const [largest] = moved.toSorted((a, b) => b.share - a.share)
  if (largest === undefined) return `no ${WEIGHT_WORDS[by]} of ${service} rerouted`
  const share = formatPercent(movedShare(moved))
  const target = `${largest.to ?? 'nowhere'}${largest.isDown ? ', which is down too' : ''}`
  return `${share} of ${WEIGHT_WORDS[by]} of ${service} rerouted, mostly to ${target}`
}
