import { type Connectivity, connectivityOf } from '../../evidence/connectivity.ts'
import { Contacts } from '../../evidence/contacts.ts'
import { type ArrivedNotice, noticesOf } from '../../evidence/notice.ts'
import { SETTLE_MS } from '../../evidence/truth.ts'
import { observerOf, type SimulatedHistory } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { OUTSIDE } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addressesOf, CHECKS, type DrawnService, familyOf } from '../services/services.ts'
import { BEYOND_MS, OutageJudge } from './judge-outage.ts'
import { ProbeEvidence } from './probe-evidence.ts'
import type { WatchedService } from './watched-service.ts'

/**
 * Adds the judges of the alarm for one service: dead answers are paged, and no others. The returned function tells whether there
 * is an outage, and all of it has been paged.
 */
export function judgeAlarm(history: SimulatedHistory, service: WatchedService): () => boolean {
  const contacts = observerOf(history, Contacts)
  const hearing = connectivityOf(history)
  let judge: AlarmJudge | undefined
  history.judges.push((world) => {
    judge ??= new AlarmJudge(world, service, contacts, hearing)
    return world.timeline.now % EVERY_MS === 0 ? judge.judge() : undefined
  })
  return () => judge?.isPaged === true
}

/** Returns a drawn service as the judges of the alarm watch it: nobody forces it down, and nobody announces its outage. */
export function watchedOf({ name, pools, check, fence, missingFamily }: DrawnService): WatchedService {
  return {
    name,
    addresses: pools.flatMap(({ addresses }) => addresses),
    checkMs: CHECKS[check].fallMs + CHECKS[check].intervalMs,
    fenced: fence?.clients,
    mayBeEmpty: ({ site, family }) =>
      (family === 'ipv6' && missingFamily === 'same_site') ||
      pools
        .filter((pool) => site !== fence?.clients || fence.sites.includes(pool.site))
        .every((pool) => pool.feed !== 'file' || addressesOf(pool, family).length === 0),
    isAnnounced: () => false,
  }
}

const EVERY_MS = 2000

class AlarmJudge {
  readonly #world: World
  readonly #service: WatchedService
  readonly #hearing: Connectivity
  readonly #evidence: ProbeEvidence
  readonly #outages: readonly OutageJudge[]
  /** The times at which a server may have taken the answers of some client for failing. */
  readonly #doubts: ReadonlyMap<ServerMachine, number[]>
  #notices = 0

  constructor(world: World, service: WatchedService, contacts: Contacts, hearing: Connectivity) {
    this.#world = world
    this.#service = service
    this.#hearing = hearing
    this.#evidence = new ProbeEvidence(world, contacts, service.addresses)
    this.#doubts = new Map(world.servers.map((server) => [server, []]))
    this.#outages = [...new Set(service.addresses.map(familyOf))].flatMap((family) =>
      [...world.layout.sites, OUTSIDE.site].map(
        (site) => new OutageJudge(world, service, { site, family }, this.#evidence, contacts),
      ),
    )
  }

  get isPaged(): boolean {
    const states = this.#outages.map(({ state }) => state)
    return states.includes('paged') && !states.includes('waiting')
  }

  async judge(): Promise<void> {
    const world = this.#world
    this.#evidence.observe(EVERY_MS)
    for (const server of world.servers) this.#observe(server)
    const notices = noticesOf(world)
    // A wrong check fails addresses that work, which the world does not know.
    for (const outage of world.outside.isMisconfigured ? [] : this.#outages) await outage.judge()
    for (const notice of notices.slice(this.#notices)) {
      const isNamed = notice.harms.some(({ service, isNew }) => isNew && service === this.#service.name)
      if (notice.kind !== 'answers_failing' || !isNamed) continue
      const flaw = this.#findFlaw(notice)
      const ruling = brokenBy(flaw && `${notice.from.name} sends "${notice.text}", but ${flaw}`)
      world.rule('S8 alarm', world.outside.isMisconfigured ? 'EH9' : ruling)
    }
    this.#notices = notices.length
  }

  #observe(server: ServerMachine): void {
    let mayFail = false
    for (const outage of this.#outages) {
      const { site, family } = outage.client
      const answer = ask(this.#world, server, this.#service.name, site, family)?.addresses
      if (this.#hearing.forgetful.includes(server)) outage.forget(server)
      outage.observe(server, answer, EVERY_MS)
      mayFail ||= (answer ?? []).every((address) => this.#evidence.mayFail(server, address))
    }
    if (mayFail) this.#doubts.get(server)!.push(this.#world.timeline.now)
  }

  #findFlaw({ from, at }: ArrivedNotice): string | false {
    const server = this.#world.server(from.name)
    const doubts = this.#doubts.get(server)!
    const { name } = this.#service
    if (doubts.length * EVERY_MS < BEYOND_MS) return `its answers for ${name} have not failed for that long`
    if (at - doubts.at(-1)! > SETTLE_MS) return `its answers for ${name} work again`
    return this.#service.isAnnounced(this.#world, server) === true && `the outage of ${name} is announced`
  }
}
