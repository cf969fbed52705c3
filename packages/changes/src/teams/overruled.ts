import type { FoundNote, FoundProblem } from '@windrose/fleet'
import type { Compiled } from '@windrose/snapshot'
import { formatFirst } from '@windrose/text'

/** One problem for each team that has entries which are not served. */
export function findOverruled({ configuration: { teams = [] } }: Compiled): readonly FoundProblem[] {
  return teams.flatMap(({ name, leftOut }): FoundProblem[] => {
    if (leftOut.length === 0) return []
    const entries = formatFirst(
      leftOut.map(({ entry }) => entry),
      3,
    )
    return [
      {
        level: 'warn',
        subject: name,
        about: { team: name },
        message: `team ${name} was overruled, and this is not served: ${entries} (${leftOut[0]!.why})`,
      },
    ]
  })
}

/** One note for each overruled team. The mark outlasts the change that made it, even if all the team's entries are served. */
export function noteOverruled({ configuration: { teams = [] } }: Compiled): readonly FoundNote[] {
  return teams.flatMap(({ name: team, isOverruled }) => {
    const message = `team ${team} was overruled, so its guarantees and checks stop no change of the platform; apply the team's files again to end that`
    return isOverruled ? { subject: team, about: { team }, message } : []
  })
}
