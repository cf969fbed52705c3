import type { ChallengeBody, ChallengesBody } from '@windrose/api'
import { readChallengeName } from '@windrose/config'
import { ApiError, authorOf, formatTime, listServers, refuseExcess, type Server } from '@windrose/core'
import { foldName, formatName, type Name, ROOT } from '@windrose/dns'
import type { Challenge } from '@windrose/overrides'
import { changeChallenges, findChallengeLimit } from './change-challenges.ts'
import { findChallengeRefusal } from './refuse-challenge.ts'

/**
 * The TXT records for ACME DNS-01 challenges, with which a certificate authority checks who controls a name. All changes, also
 * those by DNS UPDATE, go through `changeChallenges`. `isRunning` tells whether another server is heard, or answers queries.
 */
export function startAcme(server: Server, isRunning: (id: string) => boolean): void {
  const { routes, fleet, served, host } = server
  const { challenges } = fleet

  routes.add('GET /api/v1/acme', async (): Promise<ChallengesBody> => {
    return { challenges: challenges.inForce.map(toChallengeBody) }
  })

  routes.add(
    'POST /api/v1/acme',
    async ({ name: text, value, author: named, for: durationMs, isRepeat }, { caller, signal, reply }) => {
      const author = authorOf(caller, named)
      const owner = readOwner(text)
      refuseExcess(served.current.compiled.configuration, caller, { name: owner })
      const name = formatName(owner)
      const refusal = findChallengeRefusal(served.current.snapshot.zones, owner)
      if (refusal !== undefined) throw new ApiError(404, refusal)
      const known = challenges.inForce.findLast((challenge) => challenge.name === name && challenge.value === value)
      if (isRepeat && known !== undefined) {
        const servers = listServers(server, challenges, ({ made }) => made.has(known.id))
        reply.code(201)
        return { challenge: toChallengeBody(known), servers, running: servers.missing.filter(isRunning) }
      }
      const limit = findChallengeLimit(server, author, 1)
      if (limit !== undefined) throw new ApiError(429, limit)
      const createdAt = host.clock.wallMs()
      const id = host.chance.hex(5)
      const challenge = { id, name, value, author, createdAt, expiresAt: createdAt + durationMs }
      const reached = await changeChallenges(server, {
        made: [challenge],
        author,
        serversMs: MAX_MS,
        secondariesMs: SECONDARIES_MS,
        signal,
      })
      reply.code(201)
      return { challenge: toChallengeBody(challenge), ...reached, running: reached.servers.missing.filter(isRunning) }
    },
  )

  routes.add('DELETE /api/v1/acme/{name}', async ({ name: text, value, by: named }, { caller }) => {
    const by = authorOf(caller, named)
    const owner = readOwner(text)
    refuseExcess(served.current.compiled.configuration, caller, { name: owner })
    const name = formatName(owner)
    const cleared = challenges.inForce.filter(
      (challenge) => challenge.name === name && (value ?? challenge.value) === challenge.value,
    )
    // It may have expired.
    if (cleared.length === 0) return { cleared: [], servers: { have: [], missing: [] } }
    const { servers } = await changeChallenges(server, { cleared, author: by })
    return { cleared: cleared.map(toChallengeBody), servers }
  })
}

/** The authority may ask any server, so wait until all live servers have the record. */
const MAX_MS = 5000
/** The command waits ten seconds for the response. */
const SECONDARIES_MS = 8000

function readOwner(text: string): Name {
  const name = readChallengeName(text, ROOT)
  if ('problem' in name) throw new ApiError(400, `invalid name "${text.slice(0, 100)}": ${name.problem}`)
  return foldName(name)
}

function toChallengeBody({ name, value, author, createdAt, expiresAt }: Challenge): ChallengeBody {
  return { name, value, author, createdAt: formatTime(createdAt), expiresAt: formatTime(expiresAt) }
}
