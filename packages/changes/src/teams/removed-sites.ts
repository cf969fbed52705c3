import type { Configuration } from '@windrose/config'
import type { FoundNote } from '@windrose/fleet'
import { formatFirst } from '@windrose/text'

/** One note for each team and removed site. Only the platform has seen the warning of its `apply`. */
export function noteRemovedSites({ teams = [] }: Configuration): readonly FoundNote[] {
  return teams.flatMap(({ name: team, droppedPools }) =>
    [...Map.groupBy(droppedPools, ({ site }) => site)].map(([site, pools]) => {
      const names = pools.map(({ service }) => `${service}/${site}`)
      const message = `the platform has removed the site ${site}, so the pools of team ${team} there are ignored: ${formatFirst(names, SHOWN_MAX)}; remove them from the team's files`
      return { subject: `${team}/${site}`, about: { team }, message }
    }),
  )
}

const SHOWN_MAX = 5
