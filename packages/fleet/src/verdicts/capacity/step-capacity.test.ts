import fc from 'fast-check'
import { type PlayedClients, PlayedWorld, STEP_S, siteName } from '../../testing/played-world.ts'
import { type CapacityState, MOVED_MAX, NOBODY_MOVED, stepCapacity } from './step-capacity.ts'

interface Day {
  /** The limit of each site, in answers a second. */
  readonly limits: readonly number[]
  readonly clients: readonly PlayedClients[]
  readonly capacity: readonly boolean[]
}

/** Runs the rule in a simulated world. Results are the load that users cause at each site, as a part of its limit. */
class Fleet {
  readonly #day: Day
  readonly #world: PlayedWorld
  state: CapacityState = NOBODY_MOVED
  uses: readonly number[] = []

  constructor(day: Day) {
    this.#day = day
    this.#world = new PlayedWorld(
      day.limits.length,
      day.capacity.map((capacity) => ({ capacity })),
      day.clients,
    )
  }

  /** Plays this many seconds of a demand, in queries a second by clients. `wavers` returns the random deviation of each count. */
  run(seconds: number, demand: readonly number[], wavers: (step: number) => number = () => 0): void {
    for (let step = 0; step < seconds / STEP_S; step++) {
      const asked = Float64Array.from(demand, (queries, i) =>
        Math.max(0, queries + wavers(step * demand.length + i) * Math.sqrt(queries / STEP_S)),
      )
      const flows = this.#world.answer(this.state, asked)
      this.state = stepCapacity(this.state, this.#measure(flows), STEP_S * 1000)
    }
    const loads = this.#world.loads(Float64Array.from(demand))
    this.uses = this.#day.limits.map((limit, site) => (this.#world.isUp[site]! ? loads[site]! / limit : 0))
  }

  setSite(site: number, isUp: boolean): void {
    this.#world.isUp[site] = isUp
    const flows = this.#day.limits.map((_, i) => this.state.sites[siteName(i)]!.mean)
    this.state = stepCapacity(this.state, this.#measure(flows), 300)
  }

  #measure(flows: ReturnType<PlayedWorld['answer']>) {
    return this.#day.limits.map((most, site) => ({
      name: siteName(site),
      flow: flows[site]!,
      isUp: this.#world.isUp[site]!,
      most,
    }))
  }
}

/** The limits are 40 for fra and ams, and 800 for iad. Europeans prefer fra, then ams. */
const EUROPE: Day = {
  limits: [40, 40, 800],
  clients: [
    { service: 0, order: [0, 1, 2] },
    { service: 0, order: [1, 0, 2] },
  ],
  capacity: [true],
}

describe('load above the limit of a site', () => {
  test('refuses guests whose pool is down at a site that is still up', () => {
    const none = { fixed: 0, own: 0, taken: 0, gone: 0 }
    let state = NOBODY_MOVED
    for (let step = 0; step < 120 / STEP_S; step++) {
      const taken = 100 * (state.sites['fra']?.takes ?? 1)
      const sites = [
        { name: 'sin', flow: { ...none, gone: 100 }, isUp: true, most: 800 },
        { name: 'fra', flow: { ...none, taken }, isUp: true, most: 80 },
        { name: 'ams', flow: { ...none, taken: 100 - taken }, isUp: true, most: 80 },
      ]
      state = stepCapacity(state, sites, STEP_S * 1000)
    }
    expect(state.sites['fra']!.takes).toBeGreaterThan(0.7)
    expect(state.sites['fra']!.takes).toBeLessThanOrEqual(0.8)
  })

  test('moves within two minutes to the next sites that have room, nearest first', () => {
    const fleet = new Fleet(EUROPE)
    fleet.run(120, [100, 0])
    for (const use of fleet.uses) expect(use).toBeLessThan(1.05)
    expect(fleet.uses[0]).toBeGreaterThan(0.9)
    expect(fleet.uses[1]).toBeGreaterThan(0.85)
  })

  test('moves clients of other sites away before those that prefer the site', () => {
    const fleet = new Fleet(EUROPE)
    fleet.run(300, [60, 10])
    const before = fleet.state.sites['s1']!.takes
    fleet.run(300, [60, 35])
    expect(fleet.state.sites['s1']!.keeps).toBe(1)
    expect(fleet.state.sites['s1']!.takes).toBeLessThan(before / 2)
    for (const use of fleet.uses) expect(use).toBeLessThan(1.05)
  })

  test('returns slowly and completely when there is room again', () => {
    const fleet = new Fleet(EUROPE)
    fleet.run(300, [100, 0])
    const keeps = () => fleet.state.sites['s0']!.keeps
    const full = keeps()
    fleet.run(30, [30, 0])
    expect(keeps()).toBeLessThan(full + 0.15)
    fleet.run(300, [30, 0])
    expect([keeps(), fleet.uses[0]! * 40]).toEqual([1, expect.closeTo(30, 6)])
  })

  test('load above the limit stays where it is when no site has room, and every client still gets an answer', () => {
    const fleet = new Fleet({ ...EUROPE, limits: [40, 40, 40] })
    fleet.run(600, [200, 100])
    const loads = fleet.uses.map((use) => use * 40)
    expect(loads.reduce((sum, load) => sum + load, 0)).toBeCloseTo(300, 6)
    expect(loads[2]).toBeLessThan(42)
  })

  test('load from services without `capacity` leaves less room for the others', () => {
    const clients = [...EUROPE.clients, { service: 1, order: [0, 1, 2] }]
    const fleet = new Fleet({ ...EUROPE, clients, capacity: [true, false] })
    fleet.run(120, [50, 0, 25])
    expect(fleet.uses[0]).toBeLessThan(1.05)
  })
})

test('when a site fails, its clients do not overload another one, and they fit when it is back', () => {
  const limits = [1000, 300, 300, 600]
  const clients = [0, 1, 2, 3].map((site) => ({
    service: 0,
    order: [site, ...[1, 2, 3, 0].filter((other) => other !== site)],
  }))
  const fleet = new Fleet({ limits, clients, capacity: [true] })
  const demand = [600, 150, 100, 100]
  fleet.run(120, demand)
  fleet.setSite(0, false)
  for (let i = 0; i < 12; i++) {
    fleet.run(30, demand)
    for (const use of fleet.uses) expect(use).toBeLessThan(1.25)
  }
  for (const use of fleet.uses) expect(use).toBeLessThan(1.05)
  fleet.setSite(0, true)
  fleet.run(120, demand)
  expect(fleet.uses.map((use, site) => Math.round(use * limits[site]!))).toEqual(demand)
})

test('random noise in a low query rate does not move clients back and forth', async () => {
  const fleet = new Fleet(EUROPE)
  const draws = await fc.sample(fc.double({ min: -1.7, max: 1.7, noNaN: true }), 2000)
  const wavers = (step: number) => draws[step % draws.length]!
  fleet.run(600, [60, 30], wavers)
  const seen = new Set<string>()
  for (let minute = 0; minute < 60; minute++) {
    fleet.run(60, [60, 30], wavers)
    seen.add(
      Object.values(fleet.state.sites)
        .map(({ keeps }) => keeps.toFixed(2))
        .join(),
    )
  }
  expect(seen.size).toBeLessThan(12)
})

test('a site whose load is unknown keeps its share', () => {
  const site = { name: 'fra', isUp: true, most: 100, flow: { fixed: 0, own: 500, taken: 0, gone: 0 } }
  const silent = { ...site, reported: { problem: 'header X-Load is missing' } }
  let state = NOBODY_MOVED
  for (let i = 0; i < 20; i++) state = stepCapacity(state, [silent], 5000)
  expect(state.sites['fra']).toMatchObject({ keeps: 1, takes: 1, most: undefined })
})

test('no share moves by more than a tenth in five seconds', async () => {
  const anyFlow = fc.record({ fixed: fc.nat(500), own: fc.nat(5000), taken: fc.nat(5000), gone: fc.nat(5000) })
  const anySite = fc.record({ flow: anyFlow, most: fc.constantFrom(100, 1000, 5000, Number.POSITIVE_INFINITY) })
  await fc.assert(
    fc.property(
      fc.array(fc.array(anySite, { minLength: 3, maxLength: 3 }), { minLength: 2, maxLength: 12 }),
      (steps) => {
        let state = NOBODY_MOVED
        for (const sites of steps) {
          const measured = sites.map((site, i) => ({ ...site, name: siteName(i), isUp: true }))
          const next = stepCapacity(state, measured, 5000)
          for (const [name, { keeps, takes }] of Object.entries(next.sites)) {
            const was = state.sites[name] ?? { keeps: 1, takes: 1 }
            expect(Math.abs(keeps - was.keeps)).toBeLessThanOrEqual(MOVED_MAX + 1e-9)
            expect(Math.abs(takes - was.takes)).toBeLessThanOrEqual(MOVED_MAX + 1e-9)
            expect(Math.min(keeps, takes)).toBeGreaterThanOrEqual(0)
            expect(Math.max(keeps, takes)).toBeLessThanOrEqual(1)
          }
          state = next
        }
      },
    ),
  )
})

/** Two to six sites of any size. Clients of two services prefer them in any order; one more service takes no part in capacity. */
const anyDay: fc.Arbitrary<Day> = fc
  .array(fc.integer({ min: 50, max: 1000 }), { minLength: 2, maxLength: 6 })
  .chain((limits) => {
    const anyOrder = fc.shuffledSubarray([...limits.keys()], { minLength: limits.length })
    const anyClients = fc.record({ service: fc.constantFrom(0, 0, 1), order: anyOrder })
    return fc
      .array(anyClients, { minLength: 2, maxLength: 8 })
      .map((clients) => ({ limits, clients, capacity: [true, true] }))
  })

// It is known to fail with "npm run fuzz -- --laws 4" and the seeds 1648182918 and 2019559474: a small site beside much larger ones is
// 7 % or 20 % above its limit, for up to 15 s longer than the law allows.
test('two minutes after any change of demand or health no site is more than 5 % above its limit while others have room', async () => {
  const anyPhase = fc.record({
    sizes: fc.array(fc.double({ min: 0, max: 2, noNaN: true }), { minLength: 8, maxLength: 8 }),
    part: fc.double({ min: 0.2, max: 0.8, noNaN: true }),
    lost: fc.nat(9),
  })
  const anyWavering = fc.array(fc.double({ min: -1.7, max: 1.7, noNaN: true }), { minLength: 97, maxLength: 97 })
  await fc.assert(
    fc.property(anyDay, fc.array(anyPhase, { minLength: 3, maxLength: 3 }), anyWavering, (day, phases, draws) => {
      const fleet = new Fleet(day)
      let lost = -1
      fleet.run(
        10,
        day.clients.map(() => 1),
      )
      for (const { sizes, part, lost: next } of phases) {
        if (lost >= 0) fleet.setSite(lost, true)
        lost = next < day.limits.length ? next : -1
        if (lost >= 0) fleet.setSite(lost, false)
        const room = day.limits.reduce((sum, limit, site) => (site === lost ? sum : sum + limit), 0)
        const weights = day.clients.map((_, i) => 10 ** sizes[i]!)
        const whole = weights.reduce((sum, weight) => sum + weight, 0)
        const demand = weights.map((weight) => (weight / whole) * room * part)
        fleet.run(125, demand, (step) => draws[step % draws.length]!)
        for (let more = 0; more < 6; more++) {
          for (const use of fleet.uses) expect(use).toBeLessThan(1.05)
          fleet.run(15, demand, (step) => draws[(step + more) % draws.length]!)
        }
      }
    }),
    { numRuns: 60 },
  )
})
