import { setTimeout as pause } from 'node:timers/promises'
import { type RunningFleet, withFleet } from '../peers/windrose-fleet.ts'
import type { Bench } from '../suites/bench.ts'
import { isInForce, platformWithTeams, TEAMS, type TeamState } from './company.ts'
import { putFiles } from './put-files.ts'

/** A server may still be switching when the last request is answered. */
const GRACE_MS = 10_000

export interface Round {
  /** Requests that ended in any other way than with a finished rollout. */
  readonly failed: number
  /** Teams whose change some server does not answer. */
  readonly missing: number
  /** From the requests until all have ended and all servers answer all changes. */
  readonly seconds: number
}

/** In each round, all teams send their files at the same moment, spread over the servers. */
export function applyAtOnce(bench: Bench): Promise<readonly Round[]> {
  return withFleet(bench, { size: 3, filesOf: platformWithTeams }, async (fleet) => {
    const rounds: Round[] = []
    for (let round = 0; round < bench.rounds; round++) {
      rounds.push(await playRound(bench, fleet, round))
      bench.say(`${TEAMS} teams at once: ${JSON.stringify(rounds.at(-1))}`)
    }
    return rounds
  })
}

async function playRound({ say }: Bench, { servers, originPort }: RunningFleet, round: number): Promise<Round> {
  const states = Array.from({ length: TEAMS }, (_, team): TeamState => {
    const ownCheckPort = team % 2 === 0 ? originPort : undefined
    return { team, services: 1, host: 2 + (round % 250), text: `round-${round}`, ownCheckPort }
  })
  const start = performance.now()
  const ends = await Promise.allSettled(
    states.map((state) => putFiles(servers[(state.team + round) % servers.length]!, state)),
  )
  const failures = ends.filter((end) => end.status === 'rejected')
  for (const { reason } of failures) say(String(reason))
  for (const end = performance.now() + GRACE_MS; ; await pause(50)) {
    const found = await Promise.all(
      states.map((state) => Promise.all(servers.map((server) => isInForce(server, state)))),
    )
    const missing = found.filter((answers) => answers.includes(false)).length
    if (missing === 0 || performance.now() > end)
      return { failed: failures.length, missing, seconds: (performance.now() - start) / 1000 }
  }
}
