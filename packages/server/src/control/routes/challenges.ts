import { randomBytes } from 'node:crypto'
import type { ChallengeBody, ChallengesBody } from '@windrose/api'
import { readChallengeName } from '@windrose/config'
import { foldName, type Name, printName, ROOT } from '@windrose/dns'
import type { Challenge } from '@windrose/health'
import { hasChallenges } from '@windrose/nameserver'
import type { FastifyInstance } from 'fastify'
import type { RunningParts } from '../../running-parts.ts'
import { awaitSecondaries } from '../../zones/await-secondaries.ts'
import { authorOf } from '../access/caller.ts'
import { addRoute } from '../add-route.ts'
import { ApiError } from '../api-error.ts'
import { awaitServers } from '../await-servers.ts'
import { printTime } from '../bodies/print-values.ts'

type Parts = Pick<RunningParts, 'fleet' | 'self' | 'served' | 'log' | 'now'>

/**
 * The TXT records for ACME DNS-01 challenges, with which a certificate authority checks who controls a name. Each change is
 * logged.
 */
export function addChallengeRoutes(server: FastifyInstance, parts: Parts): void {
  const { fleet, served, log, now } = parts
  const { challenges } = fleet

  server.get('/api/v1/acme', async (): Promise<ChallengesBody> => {
    return { challenges: challenges.inForce.map(printChallenge) }
  })

  addRoute(
    server,
    'POST /api/v1/acme',
    async ({ name: text, value, author: named, for: durationMs }, reply, caller) => {
      const author = authorOf(caller, named)
      const owner = readOwner(text)
      const name = printName(owner)
      if (!hasChallenges(served.current.snapshot.zones, owner)) {
        throw new ApiError(404, `${name} is not listed under "acme" of any zone: add it in the configuration`)
      }
      refuseTooMany(
        [...challenges.set.made.values()].filter(({ expiresAt }) => expiresAt > now() - DAY_MS),
        author,
      )
      const createdAt = now()
      const id = randomBytes(5).toString('hex')
      const challenge = { id, name, value, author, createdAt, expiresAt: createdAt + durationMs }
      const isKept = fleet.change(challenges, { made: [challenge] })
      log.info({ event: 'acme_challenge_set', name, author }, `${name} set by ${author}`)
      const [servers, secondaries] = await Promise.all([
        awaitServers(parts, challenges, ({ made }) => made.has(id), MAX_MS),
        awaitSecondaries(served, { owner, value }, SECONDARIES_MS),
        isKept,
      ])
      reply.code(201)
      return { challenge: printChallenge(challenge), servers, ...(secondaries && { secondaries }) }
    },
  )

  addRoute(server, 'DELETE /api/v1/acme/{name}', async ({ name: text, value, by: named }, _reply, caller) => {
    const by = authorOf(caller, named)
    const name = printName(readOwner(text))
    const cleared = challenges.inForce.filter((one) => one.name === name && (value ?? one.value) === one.value)
    // It may have expired.
    if (cleared.length === 0) return { cleared: [], servers: { have: [], missing: [] } }
    const isKept = fleet.change(challenges, { cleared: cleared.map(({ id }) => ({ id, by, at: now() })) })
    log.info({ event: 'acme_challenge_removed', name, by }, `${name} removed by ${by}`)
    const [servers] = await Promise.all([
      awaitServers(parts, challenges, (known) => cleared.every(({ id }) => known.cleared.has(id))),
      isKept,
    ])
    return { cleared: cleared.map(printChallenge), servers }
  })
}

/** The authority may ask any server, so wait until all live servers have the record. */
const MAX_MS = 5000
/** The command waits ten seconds for the response. */
const SECONDARIES_MS = 8000

/** Servers exchange a record until a day after its end, so removed ones count too. */
function refuseTooMany(known: readonly Challenge[], author: string): void {
  const refuse = (whose: string, max: number): never => {
    throw new ApiError(429, `${whose} set ${max} records that ended less than a day ago: try again later`)
  }
  if (known.filter((one) => one.author === author).length >= PER_AUTHOR_MAX) refuse(`${author} has`, PER_AUTHOR_MAX)
  if (known.length >= RECORDS_MAX) refuse('all callers together have', RECORDS_MAX)
}

const DAY_MS = 86_400_000
const PER_AUTHOR_MAX = 2000
/** As many as fit into the part that servers exchange. */
const RECORDS_MAX = 8000

function readOwner(text: string): Name {
  const name = readChallengeName(text, ROOT)
  if ('problem' in name) throw new ApiError(400, `invalid name "${text.slice(0, 100)}": ${name.problem}`)
  return foldName(name)
}

function printChallenge({ name, value, author, createdAt, expiresAt }: Challenge): ChallengeBody {
  return { name, value, author, createdAt: printTime(createdAt), expiresAt: printTime(expiresAt) }
}
