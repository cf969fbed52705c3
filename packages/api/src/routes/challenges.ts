import { readDuration } from '@windrose/text'
import * as z from 'zod'
import { type BodyOf, named, type RouteTable } from '../route.ts'
import { line, textFor, time } from './fields.ts'
import { ReachedServers } from './overrides.ts'

/** The TXT record of one ACME challenge. */
export type ChallengeBody = BodyOf<typeof ChallengeBody>
export const ChallengeBody = named('ChallengeBody', () =>
  z.object({
    name: z.string().describe('the owner name of the TXT record'),
    value: z.string(),
    author: z.string(),
    createdAt: time,
    expiresAt: time,
  }),
)

/** The response of `GET /api/v1/acme`. */
export type ChallengesBody = BodyOf<typeof ChallengesBody>
export const ChallengesBody = named('ChallengesBody', () =>
  z.object({ challenges: z.array(ChallengeBody()).describe('oldest first') }),
)

/** The response of `POST /api/v1/acme`. */
export const ChallengeSetBody = named('ChallengeSetBody', () =>
  z.object({
    challenge: ChallengeBody(),
    servers: ReachedServers(),
    running: z.array(z.string()).describe('the missing servers that are known to run, so that validation may fail'),
    secondaries: ReachedServers().optional().describe('the secondaries that get a NOTIFY, if the zone has any'),
  }),
)

/** The response of `DELETE /api/v1/acme/{name}`. */
export const ChallengesClearedBody = named('ChallengesClearedBody', () =>
  z.object({ cleared: z.array(ChallengeBody()), servers: ReachedServers() }),
)

const challengeName = z.string().describe('the name that gets the certificate, or its _acme-challenge name')
const challengeValue = z.string().regex(/^[\w-]{43}$/)
const CHALLENGE_VALUE = 'the 43 characters that the ACME client gives as the value of the TXT record'

const ChallengeRequest = z.strictObject({
  name: challengeName,
  value: challengeValue.describe(CHALLENGE_VALUE),
  author: line.default('').describe('a name of at most 500 characters'),
  for: textFor(readDuration)
    .pipe(z.number().min(1).max(604_800_000))
    .prefault('1h')
    .describe('a duration of at most 7d, such as 30m'),
  isRepeat: z
    .boolean()
    .exactOptional()
    .describe('if the record is set already, only tell at once which servers have it'),
})

/** Routes for the TXT records of ACME challenges. */
export const CHALLENGE_ROUTES = {
  'GET /api/v1/acme': {
    summary: 'List _acme-challenge records',
    role: 'read',
    output: ChallengesBody,
  },
  'POST /api/v1/acme': {
    summary: 'Set an _acme-challenge record; one name may have several',
    role: 'acme',
    touches: 'names',
    input: ChallengeRequest,
    output: ChallengeSetBody,
    statuses: [201],
    errors: [404, 429],
  },
  'DELETE /api/v1/acme/{name}': {
    summary: 'Remove all _acme-challenge records of a name, or one by its value',
    role: 'acme',
    touches: 'names',
    input: z.strictObject({
      name: challengeName,
      value: challengeValue.exactOptional().describe(CHALLENGE_VALUE),
      by: line.default('').describe('the name of the person who removes it, at most 500 characters'),
    }),
    output: ChallengesClearedBody,
  },
} as const satisfies RouteTable
