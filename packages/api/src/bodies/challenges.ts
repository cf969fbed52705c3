import * as z from 'zod'
import { type BodyOf, time } from './fields.ts'
import { ReachedServers } from './overrides.ts'

export type ChallengeBody = BodyOf<typeof ChallengeBody>
export const ChallengeBody = z.object({
  name: z.string().describe('the owner name of the TXT record'),
  value: z.string(),
  author: z.string(),
  createdAt: time,
  expiresAt: time,
})

export type ChallengesBody = BodyOf<typeof ChallengesBody>
export const ChallengesBody = z.object({ challenges: z.array(ChallengeBody).describe('oldest first') })

export type ChallengeSetBody = BodyOf<typeof ChallengeSetBody>
export const ChallengeSetBody = z.object({
  challenge: ChallengeBody,
  servers: ReachedServers,
  secondaries: ReachedServers.optional().describe('the secondaries that get a NOTIFY, if the zone has any'),
})

export type ChallengesClearedBody = BodyOf<typeof ChallengesClearedBody>
export const ChallengesClearedBody = z.object({ cleared: z.array(ChallengeBody), servers: ReachedServers })
