import { BEAT_MS } from '@windrose/system'
import type { Contacts } from '../../evidence/contacts.ts'
import type { SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE, siteOf, somebodyAt } from '../../layout.ts'
import { CALL_MS, call } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { CHECKS, PUSH_TTL_MS } from './services.ts'
import { HEARD_MS, type Result } from './votes.ts'

/**
 *   expired    its last push has ended, so it is down or unconfirmed
 *   stranded   it pushed "ok" until the site of its server burnt, and stands elsewhere
 */
export type PushResult = Result | 'expired' | 'stranded'

/** What a server must know of an endpoint, from the results of its pushes to each receiver. */
export function joinResults(results: readonly (PushResult | undefined)[]): PushResult | undefined {
  if (results.includes('up')) return 'up'
  if (results.includes(undefined)) return undefined
  return new Set(results).size === 1 ? results[0] : 'expired'
}

/** The pushes of one endpoint to one server. */
export class Pusher {
  readonly #address: string
  readonly #receiver: string
  /** When it last sent an "ok" that may have arrived. */
  #offeredAt = Number.NEGATIVE_INFINITY
  /** The first and the last of the latest "ok" pushes in a row that were all acknowledged. */
  #run: { readonly from: number; readonly to: number } | undefined
  #acknowledgedAt = Number.NEGATIVE_INFINITY

  constructor({ preparations }: SimulatedHistory, address: string, receiver: string) {
    this.#address = address
    this.#receiver = receiver
    preparations.push((world) => void this.#keepPushing(world))
  }

  /** Undefined if the pushes may say one thing or another. `listedMs`: for how long the server has surely had the endpoint. */
  resultAt(world: World, server: ServerMachine, contacts: Contacts, listedMs: number): PushResult | undefined {
    const { network, timeline, layout } = world
    const { now } = timeline
    const receiver = world.server(this.#receiver)
    const run = this.#run
    const { sureMs, unsureMs, lostMs, isLost } = contacts.between(server, receiver)
    const overMs = PUSH_TTL_MS + 3 * BEAT_MS
    if (!Number.isFinite(this.#offeredAt) && listedMs > overMs && network.origins.conditionOf(this.#address) === 'off')
      return Number.isFinite(this.#acknowledgedAt) ? undefined : 'never'
    if (run !== undefined && Math.min(now - run.from, sureMs) > HEARD_MS && now - run.to < PUSH_TTL_MS - BEAT_MS)
      return 'up'
    const silentMs = Math.max(now - this.#offeredAt, lostMs)
    const otherwise = Math.min(silentMs, listedMs) > overMs ? 'expired' : undefined
    if (now - this.#offeredAt < overMs) return otherwise
    // The server has surely got the last push.
    const sinceMs = now - this.#acknowledgedAt
    if (listedMs < sinceMs + CALL_MS) return otherwise
    // A receiver that is cut off does not vote, so the pushes that it lacks are no evidence.
    if (sureMs > Math.max(overMs, sinceMs)) return network.reaches(receiver.member, OUTSIDE) ? 'down' : otherwise
    const { site } = receiver.member
    const isBurnt = isLost && network.has('burn', site) && Math.abs(sinceMs - unsureMs) < CALL_MS
    if (!isBurnt || run === undefined || run.to - run.from < PUSH_TTL_MS || network.episodes.length > 1)
      return otherwise
    return siteOf(layout, this.#address) === site ? 'down' : 'stranded'
  }

  async #keepPushing(world: World): Promise<void> {
    for (;;) {
      await world.timeline.sleep(CHECKS.pushed.intervalMs)
      void this.#push(world)
    }
  }

  async #push(world: World): Promise<void> {
    const { network, timeline, layout } = world
    const from = somebodyAt(siteOf(layout, this.#address))
    const receiver = world.server(this.#receiver)
    if (!network.isHeard(from, this.#address)) return
    const sentAt = timeline.now
    const isOk = !network.origins.isFailing(this.#address)
    // Another server may get the bad news, even if this one does not.
    if (!isOk) this.#run = undefined
    if (!network.reaches(from, receiver.member)) return
    if (isOk) this.#offeredAt = sentAt + network.pauseMs(receiver.member)
    const body = { status: isOk ? 'ok' : 'critical' }
    const response = await call(world, receiver, { method: 'PUT', path: `push/pushed/${this.#address}`, body }, from)
    if (response === undefined || response.status >= 300 || timeline.now - sentAt > CHECKS.pushed.intervalMs) return
    this.#acknowledgedAt = sentAt
    const goesOn = this.#run !== undefined && sentAt - this.#run.to <= CHECKS.pushed.intervalMs
    if (isOk) this.#run = { from: goesOn ? this.#run!.from : timeline.now, to: sentAt }
  }
}
