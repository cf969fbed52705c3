/**
 * Simulated worlds of 2 to 4 sites, each with an endpoint and a name server that probes all endpoints, and the faults that can
 * happen in them. They follow the executable model with which the rules of health were developed, but run the real code.
 */
export interface World {
  readonly sites: number
  /** The site of each store; -1 for a store outside all sites. */
  readonly stores: readonly number[]
  /** A pool that has failed waits for an operator. */
  readonly manualFailback?: true
}

export interface Fault {
  readonly kind: FaultKind
  /** The number of a site or of a store. */
  readonly at: number
  /** The other end of a link, or a second site with the same fault. */
  readonly to?: number
}

export const FAULTS = {
  burn: 'the site is gone with everything in it',
  endpoint: 'the endpoint is dead',
  edge: 'the endpoint can be reached only from inside its site',
  cut: 'the site is cut off from everything',
  nat: 'the site lost the Internet, not the private network to the stores',
  filter: 'a firewall drops packets that leave the site, and lets others in',
  management: 'the site cannot reach the stores of other sites',
  deaf: 'the server cannot probe other sites',
  starve: 'the server gets the CPU one beat in six',
  liar: 'the witness reports all other sites as down',
  flatterer: 'the witness reports everything as up',
  link: 'two sites cannot reach each other',
  isolated: 'the site cannot reach any other site or store; clients and control servers reach it',
  uplink: 'the server reaches nothing at all, and clients reach it',
  blind: 'the server cannot run its checks',
  unprobed: 'nobody can run the check of the endpoint',
  private: 'the health port of the endpoint is open only inside its site',
  resolver: 'the site has lost its resolver: the server finds neither stores nor targets',
  ahead: 'the clock of the server is two days ahead',
  behind: 'the clock of the server is two years behind',
  lost: 'the store answers nobody',
  frozen: 'the store returns the data from the time when it froze',
  empty: 'the store has lost all entries, again and again',
} as const
export type FaultKind = keyof typeof FAULTS
const DAY_MS = 86_400_000
const OF_STORES: readonly FaultKind[] = ['lost', 'frozen', 'empty']

export function worldsOf(sites: readonly number[]): readonly World[] {
  return sites.flatMap((count) => {
    const everywhere = Array.from({ length: count }, (_, site) => site)
    const places = [[-1], [0], [0, 1], ...(count > 2 ? [everywhere] : [])]
    return places.map((stores) => ({ sites: count, stores }))
  })
}

export function faultsOf({ sites, stores }: World): readonly Fault[] {
  const numbers = Array.from({ length: sites }, (_, site) => site)
  return (Object.keys(FAULTS) as FaultKind[]).flatMap((kind): readonly Fault[] => {
    if (OF_STORES.includes(kind)) return stores.map((_, at) => ({ kind, at }))
    if (kind === 'link') return numbers.flatMap((at) => numbers.slice(at + 1).map((to) => ({ kind, at, to })))
    return numbers.map((at) => ({ kind, at }))
  })
}

export function printFaults(world: World, faults: readonly Fault[]): string {
  const stores = world.stores.map((site) => (site < 0 ? 'elsewhere' : site)).join()
  const texts = faults.map(({ kind, at, to }) => `${kind} ${at}${to === undefined ? '' : `-${to}`}`)
  return `${world.sites} sites, stores at ${stores}: ${texts.join(' and ')}`
}

/** Which parts of a world can reach each other during these faults. */
export class Network {
  readonly #world: World
  readonly #faults: readonly Fault[]

  constructor(world: World, faults: readonly Fault[]) {
    this.#world = world
    this.#faults = faults
  }

  has(kind: FaultKind, at: number): boolean {
    return this.#faults.some((fault) => fault.kind === kind && fault.at === at)
  }

  /** Whether a probe from one site reaches the endpoint of another. */
  probes(from: number, to: number): boolean {
    if (!this.#lives(to) || this.has('uplink', from)) return false
    if (from === to) return true
    const isOut =
      this.#isOffline(from) ||
      this.#isOffline(to) ||
      this.has('filter', from) ||
      this.#isDeaf(from) ||
      this.has('edge', to) ||
      this.has('private', to)
    return !isOut && !this.#isParted(from, to)
  }

  /** Whether a probe says nothing about its target. */
  isBlind(from: number, to: number): boolean {
    return this.has('blind', from) || this.has('resolver', from) || this.has('unprobed', to)
  }

  skewMs(site: number): number {
    return (this.has('ahead', site) ? 2 * DAY_MS : 0) - (this.has('behind', site) ? 730 * DAY_MS : 0)
  }

  reachesStore(from: number, store: number): boolean {
    const at = this.#world.stores[store]!
    if (this.has('lost', store) || this.has('uplink', from) || this.has('resolver', from)) return false
    if (at === from) return true
    if (this.has('cut', from) || this.has('filter', from) || this.has('management', from)) return false
    if (this.has('isolated', from)) return false
    return at < 0 || !(this.has('burn', at) || this.has('cut', at) || this.#isParted(from, at))
  }

  /** Whether a control server answers. */
  reachesWorld(from: number): boolean {
    return !this.#isOffline(from) && !this.has('filter', from) && !this.has('uplink', from)
  }

  /** Whether the endpoint works for clients. */
  isUp(site: number): boolean {
    return this.#lives(site) && !this.has('edge', site) && !this.#isOffline(site)
  }

  /** Whether clients can reach the name server of a site. */
  isAsked(site: number): boolean {
    return !this.has('burn', site) && !this.#isOffline(site)
  }

  #lives(site: number): boolean {
    return !this.has('burn', site) && !this.has('endpoint', site)
  }

  #isOffline(site: number): boolean {
    return this.has('cut', site) || this.has('nat', site)
  }

  #isDeaf(site: number): boolean {
    return this.#faults.some(({ kind, at, to }) => kind === 'deaf' && (at === site || to === site))
  }

  #isParted(a: number, b: number): boolean {
    if (this.has('isolated', a) || this.has('isolated', b)) return true
    const [at, to] = a < b ? [a, b] : [b, a]
    return this.#faults.some((fault) => fault.kind === 'link' && fault.at === at && fault.to === to)
  }
}
