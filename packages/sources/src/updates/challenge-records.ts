import { hash } from 'node:crypto'
import type { Server } from '@windrose/core'
import { foldName, formatName, type Name, Rcode, type Rr, Rtype } from '@windrose/dns'
import type { Challenge } from '@windrose/overrides'
import { changeChallenges, findChallengeLimit } from '../acme/change-challenges.ts'
import { findChallengeRefusal } from '../acme/refuse-challenge.ts'
import type { KeyRecords, RecordList } from './apply-update.ts'
import type { ReplayGuard } from './replay-guard.ts'
import { checkOwner, type SignedUpdate } from './signed-update.ts'
import { OUTDATED, prohibited, type UpdateOutcome, type UpdateRefusal, updateRefusal } from './update-outcome.ts'

/** The TXT records of an `acme` key: the challenges that it has set, by owner. */
export class ChallengeRecords implements KeyRecords {
  readonly types: readonly number[] = [Rtype.TXT]
  readonly #server: Server
  readonly #update: SignedUpdate
  readonly #replays: ReplayGuard

  constructor(server: Server, update: SignedUpdate, replays: ReplayGuard) {
    this.#server = server
    this.#update = update
    this.#replays = replays
  }

  listOf(owner: Name): string | UpdateRefusal {
    const { served } = this.#server
    const refused = checkOwner(this.#update, owner)
    if (refused !== undefined) return refused
    const reason = findChallengeRefusal(served.current.snapshot.zones, owner)
    return reason === undefined ? formatName(foldName(owner)) : prohibited(reason)
  }

  read(name: string): RecordList {
    return new Map(this.#own(name).map(({ value }) => [value, Rtype.TXT]))
  }

  /** Empty unless the record has exactly one string. */
  textOf({ rdata }: Rr): string {
    return rdata[0] === rdata.length - 1 ? Buffer.from(rdata.subarray(1)).toString('latin1') : ''
  }

  checkNew(rr: Rr): UpdateOutcome {
    if (/^[ -~]{1,128}$/.test(this.textOf(rr))) return undefined
    return updateRefusal(Rcode.REFUSED, 'invalid challenge: expected one string of 1 to 128 printable ASCII characters')
  }

  async replace(lists: ReadonlyMap<string, RecordList>): Promise<UpdateOutcome> {
    const { fleet, log, host } = this.#server
    const { rule, mac, signedBy } = this.#update
    const author = rule.source
    const createdAt = host.clock.wallMs()
    const made = [...lists].flatMap(([name, list]) => {
      const known = this.read(name)
      return list
        .keys()
        .filter((value) => !known.has(value))
        .map((value) => {
          // Every server derives the same id, so a replay cannot bring back a record that was removed.
          const id = hash('sha256', `${mac} ${name} ${value}`, 'hex').slice(0, 16)
          return { id, name, value, author, createdAt, expiresAt: createdAt + LIFETIME_MS }
        })
        .toArray()
    })
    const cleared = [...lists].flatMap(([name, list]) => this.#own(name).filter(({ value }) => !list.has(value)))
    const isLater = (challenge: Challenge): boolean =>
      challenge.createdAt > signedBy && !this.#replays.isOwnChallenge(challenge.id)
    if (cleared.some(isLater) || made.some(({ id }) => fleet.challenges.set.made.has(id))) return OUTDATED
    const limit = made.length === 0 ? undefined : findChallengeLimit(this.#server, author, made.length)
    if (limit !== undefined) return updateRefusal(Rcode.REFUSED, limit)
    this.#replays.noteOwnChallenges(made, fleet.challenges.inForce)
    const change = { made, cleared, author, serversMs: WAIT_MS, secondariesMs: WAIT_MS }
    const { servers, secondaries } = await changeChallenges(this.#server, change)
    const missing = [...servers.missing, ...(secondaries?.missing ?? [])]
    if (made.length > 0 && missing.length > 0) {
      log.warn(
        { event: 'acme_challenge_late', author, missing },
        `challenge of ${author} not yet on ${missing.join(', ')}`,
      )
    }
    return undefined
  }

  #own(name: string): readonly Challenge[] {
    return this.#server.fleet.challenges.inForce.filter(
      (challenge) => challenge.name === name && challenge.author === this.#update.rule.source,
    )
  }
}

/** As through the API. */
const LIFETIME_MS = 3_600_000
/** cert-manager waits two seconds for the response, the other clients longer. */
const WAIT_MS = 1500
