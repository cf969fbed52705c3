import { faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { somebodyAt } from '../../layout.ts'
import type { RandomStream } from '../../random-stream.ts'
import type { Fault } from '../../world/faults.ts'
import type { World } from '../../world/world.ts'
import { addJudge } from './judge.ts'
import { Lease } from './lease.ts'
import { send, WriteLedger, type WriteOutcome } from './ledger.ts'
import { addPool, drawPoolOptions, drawTimes, FIRST_MS, type PoolOptions, type SourcedPool } from './pool.ts'

/** Where a machine renews: always at its own server, at each in turn, or at the next one if a server does not respond. */
export type Habit = 'at one server' | 'at all servers in turn' | 'with failover'

/** Machines that register themselves, with a lease or without. The methods add steps; `host` counts from 0. */
export class Machines {
  readonly pool: SourcedPool
  readonly #history: SimulatedHistory
  readonly #leaseMs: number | undefined
  readonly #ledgers: ReadonlyMap<string, WriteLedger>
  /** Ends the renewals of each machine. */
  readonly #timers = new Map<string, () => void>()

  constructor(history: SimulatedHistory, options: PoolOptions, leaseMs?: number) {
    const pool = addPool(history, 'machines', options)
    const ledgers = new Map(pool.living.map((address) => [address, new WriteLedger()]))
    this.pool = pool
    this.#history = history
    this.#leaseMs = leaseMs
    this.#ledgers = ledgers
    addJudge(history, pool, (checks) => {
      const leases = new Map<string, Lease>()
      for (const [address, ledger] of leaseMs === undefined ? [] : ledgers)
        leases.set(address, new Lease(address, leaseMs!, ledger, checks))
      return {
        observe: (moment) => {
          for (const ledger of ledgers.values()) ledger.spread(moment)
          for (const lease of leases.values()) lease.observe(moment)
        },
        claim: (_, server, address) => {
          const claim = ledgers.has(address) ? ledgers.get(address)!.claim(server, address) : 'removed'
          return claim === 'listed' && leases.has(address) ? leases.get(address)!.claim(server) : claim
        },
        savesUntil: (address, listedAt) =>
          pool.isChecked && !ledgers.get(address)!.isForcedAfter(listedAt) ? Number.POSITIVE_INFINITY : 0,
        failure: (moment, server, answered) => {
          const overdue = answered.find((address) => leases.get(address)?.isOverdue(moment, server))
          return overdue && `the lease of ${overdue} is overdue`
        },
      }
    })
  }

  register(atMs: number, host: number, server: string, habit: Habit = 'at one server'): void {
    const address = this.pool.living[host]!
    const leaseMs = this.#leaseMs
    const lease = leaseMs === undefined ? '' : ` for ${leaseMs / 1000}s, and renews ${habit}`
    this.#step(atMs, address, `registers at ${server}${lease}`, (world) => {
      const { servers, timeline } = world
      let turn = servers.indexOf(world.server(server))
      const renew = async (): Promise<void> => {
        if (leaseMs !== undefined) this.#timers.set(address, timeline.after(leaseMs / RENEWALS, renew))
        const at = servers[(habit === 'at all servers in turn' ? turn++ : turn) % servers.length]!
        const outcome = await this.#send(world, at, 'PUT', address)
        if (habit === 'with failover' && outcome !== 'acknowledged') turn = servers.indexOf(at) + 1
      }
      return renew()
    })
  }

  fallSilent(atMs: number, host: number): void {
    this.#step(atMs, this.pool.living[host]!, 'falls silent', () => undefined)
  }

  remove(atMs: number, host: number, server: string): void {
    const address = this.pool.living[host]!
    this.#step(atMs, address, `removes itself at ${server}`, (world) =>
      this.#send(world, world.server(server), 'DELETE', address),
    )
  }

  #step(atMs: number, address: string, text: string, run: (world: World) => unknown): void {
    this.#history.steps.push({
      atMs,
      text: `${address} of ${this.pool.name} ${text}`,
      run: (world) => {
        this.#timers.get(address)?.()
        return run(world)
      },
    })
  }

  async #send(world: World, server: ServerMachine, method: 'PUT' | 'DELETE', address: string): Promise<WriteOutcome> {
    const { name, site } = this.pool
    const path = `services/${name}/pools/${site}/endpoints/${address}`
    const body = method === 'PUT' && this.#leaseMs !== undefined ? { for: `${this.#leaseMs / 1000}s` } : {}
    const from = somebodyAt(site)
    const sent = send(world, server, { method, path, body, token: name }, from)
    const wish = method === 'PUT' ? { addresses: [address] } : { addresses: [], isForced: true }
    await this.#ledgers.get(address)!.record(world, server, from, wish, sent)
    return sent
  }
}

/** In the time of one lease. */
const RENEWALS = 2.5

/** Adds a pool whose machines register themselves, with its changes and its judge. */
export function drawMachines(history: SimulatedHistory, draw: RandomStream): void {
  const leaseMs = draw.pick([undefined, 12_000, 12_000, 20_000, 30_000, 60_000, 600_000])
  const machines = new Machines(history, drawPoolOptions(history, draw), leaseMs)
  const habit = draw.pick<Habit>(['at one server', 'at one server', 'at all servers in turn', 'with failover'])
  const server = (): string => draw.pick(history.layout.servers).name
  const count = draw.between(1, 3)
  const homes = Array.from({ length: count }, server)
  for (const [host, home] of homes.entries()) machines.register(FIRST_MS + draw.between(0, 3000), host, home, habit)
  // Leases depend most on the server that renews them.
  const at = homes[0]!
  const trouble = draw.pick<Fault | undefined>([
    { kind: 'stopped', at },
    { kind: 'clock', at, skewMs: -900_000 },
    undefined,
  ])
  if (trouble !== undefined) history.steps.push(faultStep(trouble, WARM_MS, 35_000))
  for (const atMs of drawTimes(history, draw, draw.between(1, 5))) {
    const host = draw.between(0, count - 1)
    const deed = draw.pick(['registers', 'falls silent', 'dies', 'leaves'])
    if (deed === 'registers') machines.register(atMs, draw.between(0, count), server(), habit)
    else if (deed === 'leaves' || leaseMs === undefined) machines.remove(atMs, host, server())
    else machines.fallSilent(atMs, host)
    if (deed === 'dies') history.steps.push(faultStep({ kind: 'sick', at: machines.pool.living[host]! }, atMs))
  }
}
