import type { IncidentBody } from '@windrose/api'
import { isUnreached } from '../../evidence/truth.ts'
import { WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, KEPT } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import { addressesOf, type DrawnPool, type DrawnService, preferenceOf } from '../services/services.ts'
import type { ClientSample } from './sample.ts'
import { type Facts, isHealthy, isServing, isSound } from './truth.ts'

/** Judges promise C3: a pool that has always had enough endpoints up keeps its clients, and is in no notice. */
export class RoutineJudge {
  readonly #service: DrawnService
  /** The pools that all servers have surely seen with enough up, and those that some server may have seen fail. */
  readonly #ready = new Set<DrawnPool>()
  readonly #doubted = new Set<DrawnPool>()
  #notices = 0

  constructor(service: DrawnService) {
    this.#service = service
  }

  /** Call it twice a second. Manual failback makes the belief of one server matter to all. */
  observe(world: World, factsAt: (server: ServerMachine) => Facts): void {
    const { timeline, servers, outside } = world
    const views = servers.filter(({ process }) => process?.isAlive).map(factsAt)
    for (const pool of this.#service.pools.filter((candidate) => !this.#doubted.has(candidate))) {
      if (views.every((facts) => isServing(this.#service, pool, facts, isHealthy))) this.#ready.add(pool)
      else if (timeline.now >= WARM_MS && !views.every((facts) => isServing(this.#service, pool, facts, isSound)))
        this.#doubted.add(pool)
    }
    for (const { from, body } of outside.notices.slice(this.#notices)) {
      const { text, subject, incident } = body as { text: string; subject: string; incident?: IncidentBody }
      const pool = this.#service.pools.find(({ site }) => site === subject)
      if (pool === undefined || !this.#isSteady(pool)) continue
      const isNamed = incident?.services.some(({ service }) => service === pool.owner)
      const flaw = `${from.name} sends "${text}", although ${pool.owner}/${subject} has always had enough up`
      world.rule('C3 pages', isNamed ? broken(flaw) : KEPT)
    }
    this.#notices = outside.notices.length
  }

  readonly judge = ({ world, client, answer, facts, breaks }: ClientSample): void => {
    const [usual] = preferenceOf(client)
    const own = usual === undefined ? [] : addressesOf(usual, client.family)
    if (own.length === 0 || !isServing(this.#service, usual!, facts, isHealthy)) return
    const isKept = own.some((address) => answer.includes(address))
    const isOutranked =
      !isKept &&
      own.every((address) => isUnreached(world, address)) &&
      answer.some((address) => !isUnreached(world, address))
    const exception = this.#isSteady(usual!) ? isOutranked && 'EH6' : 'EC3'
    world.rule('C3', exception || (isKept ? KEPT : breaks(`${usual!.site} has always had enough up`)))
  }

  #isSteady(pool: DrawnPool): boolean {
    return this.#ready.has(pool) && !this.#doubted.has(pool)
  }
}
