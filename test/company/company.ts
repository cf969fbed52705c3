import { closeSync, openSync } from 'node:fs'
import { getPriority, setPriority } from 'node:os'
import type { IncidentBody } from '@windrose/api'
import { loadLibc } from '@windrose/system'
import { startUnbound } from '../manual/lab/internet.ts'
import type { Lab } from '../manual/lab/lab.ts'
import { namespaceOf } from '../support/namespace.ts'
import { eventually } from '../support/processes.ts'
import { Application, type Condition } from './application.ts'
import { FleetApi } from './fleet-api.ts'
import { type Inventory, NEVER_INSTALLED, readInventory, SITES, type Site, ZONE } from './inventory.ts'
import { applyTeams, bootMachines, PAGER, UNBOUND, writeFleetFiles } from './machines.ts'

/** A notification, with the server that sent it. */
export interface Page {
  readonly server: string
  readonly status: 'down' | 'up'
  readonly kind: string
  readonly subject: string
  readonly text: string
  readonly harms: readonly { readonly kind: string; readonly service: string; readonly isNew: boolean }[]
  readonly incident: IncidentBody
}

/**
 * examples/company in a lab. The applications run in this process, so its main thread is in the network of the lab's router from
 * `start` to `close`.
 */
export class Company {
  readonly inventory: Inventory = readInventory()
  readonly #lab: Lab
  /** For each burnt site, the functions that connect its networks again. */
  readonly #burnt = new Map<string, (() => Promise<unknown>)[]>()
  #applications: readonly Application[] = []
  #fleet: FleetApi | undefined
  #leaveNetwork: (() => void) | undefined

  /** The lab must not be booted yet. */
  constructor(lab: Lab) {
    this.#lab = lab
  }

  /** Once this is false, a new socket may be in the network of the machine. */
  get isOpen(): boolean {
    return this.#applications.length > 0
  }

  get fleet(): FleetApi {
    if (this.#fleet === undefined) throw new Error('the company has no fleet yet: call start first')
    return this.#fleet
  }

  /** Resolves when all servers see every application up. Without `hasTeams`, one file has all services. */
  async start({ hasTeams = true } = {}): Promise<void> {
    const lab = this.#lab
    await bootMachines(lab)
    await writeFleetFiles(lab, hasTeams)
    await this.#enterNetwork()
    this.#fleet = new FleetApi(lab.on('operator'))
    const certificate = { key: lab.on('internet').read('web.key'), cert: lab.on('internet').read('web.crt') }
    this.#applications = this.inventory.endpoints.map((endpoint) => new Application(endpoint, certificate, this.fleet))
    const installed = this.#applications.filter(({ endpoint }) => endpoint.address !== NEVER_INSTALLED)
    await Promise.all(installed.map((application) => application.set('healthy')))
    await lab.followNextSteps(SITES.map(({ server }) => server))
    await startUnbound(lab, { address: UNBOUND, zone: ZONE })
    await eventually(
      async () => (await this.fleet.statuses()).flatMap(({ servers }) => servers.map(({ state }) => state)),
      (states) => states.filter((state) => state === 'voting').length === SITES.length ** 2,
    )
    if (hasTeams) await applyTeams(lab)
    await Promise.all(installed.map(({ endpoint }) => this.fleet.untilSeen(endpoint, 'up')))
  }

  /** A target is `all`, a site, a service, a pool, an endpoint or an address. The spare that was never installed must be named itself. */
  select(target: string): Application[] {
    const found = this.#applications.filter(({ endpoint: { id, address, pool, service, site } }) =>
      [id, address, ...(address === NEVER_INSTALLED ? [] : ['all', site, service, pool])].includes(target),
    )
    if (found.length > 0) return found
    throw new Error(`no application at "${target}": expected all, SITE, SERVICE, SERVICE/SITE or an address`)
  }

  /** What is true at an address, whatever the servers believe. */
  conditionAt(address: string): Condition | 'burnt' {
    const found = this.#applications.find(({ endpoint }) => endpoint.address === address)
    if (found === undefined) return 'stopped'
    return this.#burnt.has(found.endpoint.site) ? 'burnt' : found.condition
  }

  async set(target: string, condition: Condition): Promise<void> {
    await Promise.all(this.select(target).map((application) => application.set(condition)))
  }

  /**
   * A rolling restart of the healthy applications: one endpoint at a time in each pool and family, and all pools at once. Each restart
   * lasts until all servers have noticed it, and the next begins when they see the endpoint up. So the speed of the machine does not
   * change what they see.
   */
  async deploy(target: string): Promise<void> {
    const queues = new Map<string, Promise<void>>()
    for (const application of this.select(target)) {
      const key = `${application.endpoint.pool} ${application.endpoint.type}`
      queues.set(
        key,
        Promise.resolve(queues.get(key)).then(() => this.#restart(application)),
      )
    }
    await Promise.all(queues.values())
  }

  /** Drops all packets of a site, and kills its name server and its store. Their disks stay. */
  async burn(name: string): Promise<void> {
    const { networks, server } = findSite(name)
    if (this.#burnt.has(name)) throw new Error(`${name} is burnt already: rebuild it first`)
    this.fleet.lost.add(name)
    this.#burnt.set(name, await Promise.all(networks.map((network) => this.#lab.cutOff(network))))
    // Somebody may have stopped one of them by hand.
    await this.#lab.on(server).shell(`for unit in ${UNITS}; do systemctl kill --signal=KILL $unit; done`)
  }

  async rebuild(name: string): Promise<void> {
    const { server } = findSite(name)
    const cuts = this.#burnt.get(name)
    if (cuts === undefined) throw new Error(`${name} is not burnt`)
    this.#burnt.delete(name)
    for (const reconnect of cuts) await reconnect()
    this.fleet.lost.delete(name)
    for (const unit of UNITS.split(' ')) await this.#lab.on(server).run(`systemctl restart ${unit}`)
  }

  /** All notifications so far, oldest first. */
  pages(): Page[] {
    const posts = this.#lab
      .on('internet')
      .read('posts')
      .matchAll(new RegExp(`^${PAGER}/([\\w-]+) (.*)\n`, 'gm'))
    return [...posts].map(([, server, body]) => ({ server, ...JSON.parse(body!) }))
  }

  /** Call it before the lab is closed, also after a start that failed. Running deploys end with an error. */
  async close(): Promise<void> {
    for (const { name } of SITES) this.#fleet?.lost.add(name)
    const applications = this.#applications
    this.#applications = []
    await Promise.all(applications.map((application) => application.set('stopped')))
    // A poll that has begun must not open its connections in the network of the machine.
    await this.#fleet?.statuses()
    this.#leaveNetwork?.()
  }

  async #restart(application: Application): Promise<void> {
    const { endpoint } = application
    if (this.conditionAt(endpoint.address) !== 'healthy') return
    // An application that pushes its health reports its shutdown.
    await Promise.all([application.set('sick'), application.set('stopped')])
    try {
      await this.fleet.untilSeen(endpoint, 'down')
    } finally {
      if (this.#applications.includes(application)) await application.set('healthy')
    }
    await this.fleet.untilSeen(endpoint, 'up')
  }

  async #enterNetwork(): Promise<void> {
    const libc = await loadLibc()
    if ('problem' in libc) throw new Error(`cannot enter the network of the lab: ${libc.problem}`)
    const fd = openSync(`/proc/${this.#lab.on('internet').pid}/ns/net`, 'r')
    const leave = namespaceOf(libc, fd).enter()
    closeSync(fd)
    // On a busy machine, slow applications would fail their checks.
    const priority = getPriority()
    setPriority(-10)
    this.#leaveNetwork = () => {
      setPriority(priority)
      leave()
    }
  }
}

const UNITS = 'redis-server@windrose windrose'

function findSite(name: string): Site {
  const site = SITES.find((candidate) => candidate.name === name)
  if (site === undefined)
    throw new Error(`unknown site "${name}": expected one of ${SITES.map((candidate) => candidate.name).join(', ')}`)
  return site
}
