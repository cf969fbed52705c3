import { differInShare, type Override } from '@windrose/overrides'
import { teamOfAuthor } from '@windrose/system'
import { formatOverrideTarget } from '@windrose/text'

/**
 * The drains that a new one replaces: those of its target with another share or another end. A full drain of another author stays,
 * because the site may be switched off; so does that of a drill or a deploy. A team replaces only its own (T6). A planned drain and a
 * deploy replace nothing. A drain that has several targets after a split stays, because the others would serve again.
 */
export function findReplaced(made: Override, inForce: readonly Override[]): readonly Override[] {
  if (made.action !== 'drain' || (made.startsAt ?? made.deploy) !== undefined) return []
  const team = teamOfAuthor(made.author)
  const mayEnd = ({ id, percent, author, drill, deploy }: Override): boolean =>
    inForce.filter((override) => override.id === id).length === 1 &&
    (team === undefined || team === teamOfAuthor(author)) &&
    (percent !== undefined || (author === made.author && drill !== true && deploy === undefined))
  return inForce.filter((other) => (differInShare(other, made) || getsAnotherEnd(other, made)) && mayEnd(other))
}

/**
 * Whether a drain is asked for again with another end. Only its author shortens it. The drain of an alert stays, and so does one that
 * announces an outage which the new one lacks.
 */
function getsAnotherEnd(other: Override, made: Override): boolean {
  const endOf = ({ expiresAt = Number.POSITIVE_INFINITY }: Override): number => expiresAt
  return (
    other.action === 'drain' &&
    (other.author === made.author ? endOf(other) !== endOf(made) : endOf(other) < endOf(made)) &&
    other.alerts === undefined &&
    formatOverrideTarget(other.target) === formatOverrideTarget(made.target) &&
    (other.outage ?? []).every((service) => made.outage?.includes(service))
  )
}
