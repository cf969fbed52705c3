import { WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { brokenBy, KEPT } from '../../ruling.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { DRAIN_REASON } from '../services/owner.ts'
import { addressesOf, type DrawnPool, type DrawnService } from '../services/services.ts'
import { STATUS_MS } from './judge-status.ts'
import type { ClientSample } from './sample.ts'
import { type Facts, isHealthy, isOut, isServing, isSound } from './truth.ts'

/** Judges promise C4: a pool awaits failback only if it was down while a later tier was up and served. Else it keeps its clients. */
export class HoldJudge {
  readonly #service: DrawnService
  /** The pools whose clients some server may have sent on to a later tier. */
  readonly #passedOver = new Set<DrawnPool>()

  constructor(service: DrawnService) {
    this.#service = service
  }

  /** Call it twice a second. */
  async observe(world: World, factsAt: (server: ServerMachine) => Facts): Promise<void> {
    const { name, policy, pools } = this.#service
    const { now } = world.timeline
    if (policy !== 'manual' || now < WARM_MS) return
    for (const server of world.servers) if (server.process?.isAlive) this.#followClients(factsAt(server))
    for (const server of now % STATUS_MS === 0 ? world.servers : []) {
      const overrides = (await read(world, server, 'GET /api/v1/overrides'))?.body.overrides
      for (const pool of overrides === undefined ? [] : pools.filter((candidate) => !this.#passedOver.has(candidate))) {
        const hold = overrides!.find(
          ({ target, reason }) => target === `${name}/${pool.site}` && reason !== DRAIN_REASON,
        )
        world.rule(
          'C4 holds',
          brokenBy(hold && `${server.name} holds ${hold.target}, although no later tier took over`),
        )
      }
    }
  }

  readonly judge = ({ world, client, answer, facts, breaks }: ClientSample): void => {
    const { policy, fence, pools, name } = this.#service
    const first = pools[0]!
    if (policy !== 'manual' || fence !== undefined || this.#passedOver.has(first)) return
    if (client.family !== 'ipv4' || !isServing(this.#service, first, facts, isHealthy)) return
    const isKept = answer.some((address) => first.addresses.includes(address))
    const isFlapping = first.addresses.some((address) => world.calledFlapping.has(`${name}/${first.site}/${address}`))
    const exception = first.owner === name ? isFlapping && 'EC3' : 'EC4'
    world.rule('C4 stays', isKept ? KEPT : exception || breaks(`${first.site} is up, and has never lost its clients`))
  }

  #followClients(facts: Facts): void {
    const { pools, fence } = this.#service
    for (const [rank, pool] of pools.entries()) {
      // A geo step gives each client an order of its own.
      const later = fence === undefined ? pools.slice(rank + 1) : pools.filter((other) => other !== pool)
      const mayTakeOver = later.some(({ addresses }) => !addresses.map(facts).every(isOut))
      if (mayTakeOver && !isServing(this.#service, pool, facts, isSound)) this.#passedOver.add(pool)
      // A pool without IPv6 passes those clients on, even while it is up.
      if (fence === undefined && !this.#passedOver.has(pool) && !this.#hasIpv6()) return
    }
  }

  #hasIpv6(): boolean {
    return this.#service.pools.some((pool) => addressesOf(pool, 'ipv6').length > 0)
  }
}
