import { cellResult, type HealthTable, presentState, type Service, Verdict } from '@windrose/steering'

/**
 * Remembers the pools that had no address of a family, and have had none up since. A source may list its first
 * endpoints before they are ready. Such a pool is down, but it has not failed.
 */
export class StartingPools {
  /** As `service/site family`. */
  #starting: ReadonlySet<string> = new Set()

  /** Call it whenever verdicts or endpoints have changed. Returns the pools that are unwell only because they start, as `service/site`. */
  see(services: readonly Service[], health: HealthTable): ReadonlySet<string> {
    const [starting, excused] = [new Set<string>(), new Set<string>()]
    for (const service of services) {
      for (const [position, { siteName, endpoints }] of service.pools.entries()) {
        const name = `${service.name}/${siteName}`
        const failing = (['ipv4', 'ipv6'] as const).filter((family) => {
          const key = `${name} ${family}`
          const own = endpoints.filter(({ kind }) => kind === family || kind === 'name')
          const hasWorked = own.some(({ index }) => cellResult(health.cells[index]!) === Verdict.up)
          if (own.length === 0 || (!hasWorked && this.#starting.has(key))) starting.add(key)
          const state = presentState({ service, family, view: 0, health }, position)
          return state === 'down' || state === 'small'
        })
        if (failing.length > 0 && failing.every((family) => starting.has(`${name} ${family}`))) excused.add(name)
      }
    }
    this.#starting = starting
    return excused
  }
}
