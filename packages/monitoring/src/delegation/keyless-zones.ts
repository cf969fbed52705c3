import { isDeepStrictEqual } from 'node:util'
import type { Server } from '@windrose/core'
import { resolverAddresses } from '@windrose/dns-client'
import type { Value } from '@windrose/system'
import type { DelegatedZone } from './delegated-zone.ts'
import type { Delegation } from './read-delegation.ts'
import { isSignedElsewhere } from './signed-elsewhere.ts'

/** A zone that is to be signed, but has no key which these DS records of its parent name. */
export interface KeylessZone {
  readonly zone: DelegatedZone
  readonly ds: Delegation['ds']
}

/**
 * Leaves a zone whose keys this server lacks to the name servers that have them: it gets SERVFAIL for as long as one of them answers.
 * Otherwise this server answers, which still serves the resolvers that do not validate. A server that sends SERVFAIL shows no keys,
 * so two servers never leave a zone to each other.
 */
export class KeylessZones {
  readonly #refused: Value<readonly string[]>
  readonly #server: Pick<Server, 'host' | 'served'>
  #zones: ReadonlyMap<string, KeylessZone> = new Map()
  #isWatching = false

  /** `refused` gets the apexes for SERVFAIL. */
  constructor(server: Pick<Server, 'host' | 'served'>, refused: Value<readonly string[]>) {
    this.#refused = refused
    this.#server = server
  }

  /** Takes all zones that lack their keys now, by apex. */
  update(zones: ReadonlyMap<string, KeylessZone>): void {
    this.#zones = zones
    this.#refuse(this.#refused.current)
    if (!this.#isWatching) void this.#watch()
  }

  async #watch(): Promise<void> {
    this.#isWatching = this.#zones.size > 0
    if (!this.#isWatching) return
    const { host, served } = this.#server
    const resolvers = resolverAddresses(host.dns, served.current.compiled.configuration.server.resolvers)
    const waiting = this.#zones.entries()
    const signedElsewhere: string[] = []
    async function askInTurn(): Promise<void> {
      for (const [apex, { zone, ds }] of waiting)
        if (await isSignedElsewhere(zone, ds, { host, resolvers })) signedElsewhere.push(apex)
    }
    await Promise.all(Array.from({ length: AT_ONCE }, askInTurn))
    this.#refuse(signedElsewhere.sort())
    host.clock.after(AGAIN_MS, () => this.#watch())
  }

  /** A zone may have got its keys back while the others were asked. */
  #refuse(apexes: readonly string[]): void {
    const next = apexes.filter((apex) => this.#zones.has(apex))
    if (!isDeepStrictEqual(next, this.#refused.current)) this.#refused.set(next)
  }
}

const AT_ONCE = 32
const AGAIN_MS = 2000
