import { noticesOf } from '../../evidence/notice.ts'
import { brokenBy } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { addressOf, LINGER_MS, TEAM, TTL_MS } from './team.ts'

/** Judges T7 and T12 for a service with one address at each of two sites. */
export class DeployJudge {
  readonly sites: readonly string[]
  /** When any server last answered with an address. */
  readonly #answeredAt = new Map<string, number>()
  /** The same for the servers that the vantages of other sites cannot query. */
  readonly #hiddenAt = new Map<string, number>()
  /** When any server last answered without an address. */
  readonly #withheldAt = new Map<string, number>()
  #hasDeployed = false

  constructor(sites: readonly string[]) {
    this.sites = sites
  }

  judge(world: World): void {
    const { network, machines, timeline } = world
    for (const server of world.servers) {
      const away = machines.filter(({ member }) => member.site !== server.member.site)
      const isHidden = !away.some(({ member }) => network.reaches(member, server.member))
      const times = isHidden ? this.#hiddenAt : this.#answeredAt
      const addresses = ask(world, server, TEAM)?.addresses
      for (const address of addresses ? this.sites.map((site) => addressOf(world.layout, site)) : [])
        (addresses!.includes(address) ? times : this.#withheldAt).set(address, timeline.now)
    }
    // After a fault, the judges of notices decide whether a page is true.
    if (!this.#hasDeployed || world.network.episodes.length > 0) return
    const page = noticesOf(world).find(({ harms }) => harms.some(({ service }) => service === TEAM))
    world.rule('T7 pages', brokenBy(page && `a clean deploy pages: ${page.text}`))
  }

  /** Call it just before a command stops the pool at a site. */
  judgeCommand(world: World, site: string): void {
    const { layout, network, timeline } = world
    this.#hasDeployed = true
    const other = addressOf(layout, this.sites.find((candidate) => candidate !== site)!)
    world.rule('T7 race', brokenBy(network.origins.isFailing(other) && 'two deploys take the last pools'))
    const address = addressOf(layout, site)
    // A dead pool has no client to lose.
    if (network.statesSince(timeline.now - RISE_MS).some((past) => !past.isUp(address))) return
    const ageMs = timeline.now - (this.#answeredAt.get(address) ?? 0)
    const isHidden = ageMs >= TTL_MS && timeline.now - (this.#hiddenAt.get(address) ?? 0) < TTL_MS
    // The other pool has died, and the command may have asked a server that has yet to find that.
    const isDisputed = !network.isUp(other) && timeline.now - (this.#withheldAt.get(address) ?? 0) < ASKED_MS
    const isExcused = isHidden || (ageMs < TTL_MS && isDisputed)
    world.rule(
      'T7 clients',
      isExcused ? 'ET10' : brokenBy(ageMs < TTL_MS && `${site} is deployed ${ageMs} ms after an answer with it`),
    )
    // After a fault, a server may take a pool that works for down, and then it does not linger.
    if (network.episodes.length > 0) return
    world.rule(
      'T12',
      brokenBy(ageMs < TTL_MS + LINGER_MS && `${site} is deployed during its linger, after ${ageMs} ms`),
    )
  }
}

/** The check finds within this time that a pool works again, and the answers from before then expire. */
const RISE_MS = 12_000 + TTL_MS
/** The last response that a deploy has read before its command is younger. */
const ASKED_MS = 1500
