import type { Prober } from '@windrose/agent'
import { AWAITED, AWAITED_MAX, COMPARISON, PATTERN, SUSPICION } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { BEAT_MS } from '@windrose/system'
import { fieldsOf } from './entries/fields-of.ts'
import { withTwins } from './twins/findings.ts'

/** The methods of a prober through which it asks for extra probes, and hears such requests of others. */
export type DoubtingProber = Pick<Prober, 'takeDoubts' | 'hearDoubts' | 'takeTurn'>

/**
 * Exchanges requests for extra probes between probers: for `down_after`, quick samples and manual failovers, in four fields of their
 * heartbeats. None changes a vote, so a process that lies or does not know them only moves probes in time. An agent reads only servers, and
 * hears of another agent's suspicion when a server shares it.
 *
 *   doubts     the ids of the targets that it has begun to doubt in the last beat. With `?` or `??` before it, it asks for samples
 *   compared   only of servers: the ids of the targets that need quick samples, because their clients have just moved
 *   awaited    only of servers: the ids of the seldom probed targets for whose results a manual failover waits
 *   places     only of servers: the vantages that vote, in the order of their turns
 */
export class DoubtExchange {
  readonly #vantage: string
  readonly #prober: DoubtingProber
  #own: readonly { readonly id: string; readonly at: number }[] = []
  #heard: ReadonlyMap<string, readonly string[]> = new Map()
  readonly #beats = new WeakSet<object>()
  #asked = { text: '{}', at: 0 }

  constructor(vantage: string, prober: DoubtingProber) {
    this.#vantage = vantage
    this.#prober = prober
  }

  /** The fields for the next beat, and whether the others should hear of it at once. `now` is in milliseconds of LivedClock. */
  tell(now: number, wanted: ProbeRequests = {}): { readonly fields: Fields; readonly isUrgent: boolean } {
    const added = this.#prober.takeDoubts().map((id) => ({ id, at: now }))
    const all = [...this.#own.filter(({ at }) => now - at < BEAT_MS), ...added]
    // A suspicion must not displace a doubt, which may be about a dead site.
    const rank = ({ id }: { readonly id: string }): number => Number(!id.startsWith(SUSPICION))
    this.#own = all.sort((a, b) => rank(a) - rank(b)).slice(-DOUBTS_MAX)
    const doubts = this.#own.map(({ id }) => id)
    const requests = readRequests(wanted)
    const text = JSON.stringify(requests)
    const isNew = text !== this.#asked.text
    if (isNew || now - this.#asked.at >= BEAT_MS) {
      this.#asked = { text, at: now }
      this.#ask(requests)
    }
    return { fields: { ...(doubts.length > 0 && { doubts }), ...requests }, isUrgent: added.length > 0 || isNew }
  }

  #ask({ compared = [], awaited = [] }: ProbeRequests): void {
    const marked = [...compared.map((id) => `${COMPARISON}${id}`), ...awaited.map((id) => `${AWAITED}${id}`)]
    if (marked.length > 0) this.#prober.hearDoubts(marked)
  }

  /** Passes the new doubts of others to the prober. `ours` has the ids of its targets by those of their twins. */
  hear(received: Iterable<PeerEntry>, ours?: ReadonlyMap<string, readonly string[]>): void {
    const twinsOf = (doubt: string): readonly string[] => {
      const mark = [PATTERN, SUSPICION].find((known) => doubt.startsWith(known)) ?? ''
      return (ours?.get(doubt.slice(mark.length)) ?? []).map((id) => mark + id)
    }
    const heard = new Map<string, readonly string[]>()
    for (const { key, body } of received) {
      const doubts = textsIn(fieldsOf(body)['doubts'], DOUBTS_MAX).filter(
        (id) => ![COMPARISON, AWAITED].includes(id[0]!),
      )
      if (doubts.length === 0) continue
      heard.set(key, doubts)
      const added = doubts.filter((id) => !this.#heard.get(key)?.includes(id))
      if (added.length > 0) this.#prober.hearDoubts(withTwins(added, twinsOf))
    }
    this.#heard = heard
  }

  /** For an agent: takes the probes that servers ask for, once for each beat. A server makes its own requests. */
  hearRequests(servers: readonly PeerEntry[]): void {
    for (const fields of servers.map(({ body }) => fieldsOf(body)).filter((beat) => !this.#beats.has(beat))) {
      this.#beats.add(fields)
      this.#ask(readRequests(fields))
    }
  }

  /** Gives the prober its turn among these vantages and its own. Returns them in order. */
  takeTurn(vantages: readonly string[]): readonly string[] {
    const places = [...new Set([this.#vantage, ...vantages])].sort()
    this.#prober.takeTurn({ index: places.indexOf(this.#vantage), of: places.length })
    return places.slice(0, PLACES_MAX)
  }

  /** For an agent: takes its turn by the places of one server, and stays with that one while it is heard. */
  followTurns(servers: readonly PeerEntry[], now: number): void {
    const placesOf = ({ body }: PeerEntry): readonly string[] => textsIn(fieldsOf(body)['places'], PLACES_MAX)
    const [first] = servers
      .filter((server) => now - server.receivedAt < HEARD_MS && placesOf(server).length > 0)
      .sort((a, b) => (a.key < b.key ? -1 : 1))
    if (first !== undefined) this.takeTurn(placesOf(first))
  }
}

/** The ids of the targets for which a server wants more probes. */
export type ProbeRequests = Readonly<Partial<Record<'compared' | 'awaited', readonly string[]>>>
type Fields = ProbeRequests & { readonly doubts?: readonly string[] }

function readRequests(fields: Readonly<Record<string, unknown>>): ProbeRequests {
  const compared = textsIn(fields['compared'], COMPARED_MAX)
  const awaited = textsIn(fields['awaited'], AWAITED_MAX)
  return { ...(compared.length > 0 && { compared }), ...(awaited.length > 0 && { awaited }) }
}

function textsIn(value: unknown, max: number): readonly string[] {
  return Array.isArray(value) ? value.slice(0, max).filter((element) => typeof element === 'string') : []
}

const DOUBTS_MAX = 32
/** The most compared targets in a beat. A prober starts no more quick samples in a second. */
const COMPARED_MAX = 200
const PLACES_MAX = 100
/** For how long an agent stays with a silent server. An agent reads each server at least once a minute. */
const HEARD_MS = 90_000
