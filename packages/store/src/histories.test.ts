import { SILENCE_MS } from '@windrose/system'
import fc from 'fast-check'
import type { SharedMemory } from './testing/memory-store.ts'
import { AMS, ORD, PROBE, type Process, SIN, World } from './testing/world.ts'

const KEYS = [AMS, ORD, SIN, PROBE]
const STORES = 3

type Step = readonly [what: (typeof STEPS)[number], process: number, store: number, beats: number]
const STEPS = [
  'publish',
  'cut',
  'heal',
  'empty',
  'freeze',
  'thaw',
  'restart',
  'restart without memory',
  'restart on empty stores with a clock that is behind',
  'stop',
  'wait',
] as const

const anyHistory: fc.Arbitrary<readonly Step[]> = fc.array(
  fc.tuple(fc.constantFrom(...STEPS), fc.nat(KEYS.length - 1), fc.nat(STORES - 1), fc.integer({ min: 1, max: 6 })),
  { maxLength: 25 },
)

/** Processes and stores, and the faults that can happen to them. */
class History {
  readonly world = new World(STORES)
  readonly running = new Map<number, Process>()
  /** When each process last ran, in milliseconds of LivedClock. */
  readonly ranAt = KEYS.map(() => 0)
  readonly published = KEYS.map(() => 0)
  thawedAt = 0
  readonly #versions = new WeakMap<Process, Map<string, readonly [number, number]>>()

  constructor() {
    for (const i of KEYS.keys()) this.start(i, undefined)
  }

  start(i: number, before: Process | undefined, options = {}): void {
    this.world.now += 1
    const process = this.world.start(KEYS[i]!, { remembered: before?.replicator.memory(['checks']), ...options })
    this.running.set(i, process)
    this.publish(i)
  }

  publish(i: number): void {
    const published = ++this.published[i]!
    this.running.get(i)?.replicator.publish({ published })
    this.running.get(i)?.replicator.publishPart('checks', { published })
  }

  async run([what, i, k, beats]: Step): Promise<void> {
    const process = this.running.get(i)
    const memory = this.world.memories[k]!
    if (what === 'publish') this.publish(i)
    if (what === 'cut' || what === 'heal') if (process) process.stores[k]!.isCut = what === 'cut'
    if (what === 'empty') memory.empty()
    if (what === 'freeze') memory.isFrozen = true
    if (what === 'thaw') this.thaw(memory)
    if (what === 'restart') this.start(i, process)
    if (what === 'restart without memory') this.start(i, undefined)
    if (what === 'restart on empty stores with a clock that is behind' && process) {
      for (const memory of this.world.memories) memory.empty()
      this.start(i, process, { startedAt: 1_000_000 - this.world.now })
    }
    if (what === 'stop') this.running.delete(i)
    await this.beats(beats)
  }

  async beats(count: number): Promise<void> {
    for (let beat = 0; beat < count; beat++) {
      await this.world.beats(1, ...this.running.values())
      for (const i of this.running.keys()) this.ranAt[i] = this.world.now
      for (const [i, process] of this.running) this.#check(process, KEYS[i] !== PROBE)
    }
  }

  /** A write that happened during the pause is only seen now, and looks new. */
  thaw(memory: SharedMemory): void {
    memory.isFrozen = false
    this.thawedAt = this.world.now
  }

  async heal(): Promise<void> {
    for (const memory of this.world.memories) if (memory.isFrozen) this.thaw(memory)
    for (const i of KEYS.keys()) if (!this.running.has(i)) this.start(i, undefined)
    for (const process of this.running.values()) process.reach(...this.world.memories.keys())
    // A process that started while a store was frozen may be found only by the search that runs once a minute.
    await this.beats(this.thawedAt > 0 ? 32 : 15)
  }

  /** Conditions that must always hold. */
  #check(process: Process, isServer: boolean): void {
    const versions = this.#versions.get(process) ?? new Map<string, readonly [number, number]>()
    this.#versions.set(process, versions)
    for (const { key, incarnation, beat, receivedAt } of process.replicator.received.values()) {
      const [incarnationBefore, beatBefore] = versions.get(key) ?? [0, 0]
      if (incarnation < incarnationBefore || (incarnation === incarnationBefore && beat < beatBefore))
        throw new Error(`${key} went back`)
      versions.set(key, [incarnation, beat])
      // A last write may take two beats to be copied to the store where it is read, and agents read rarely.
      const silentFor = receivedAt - Math.max(this.ranAt[KEYS.indexOf(key)]!, this.thawedAt)
      if (isServer && silentFor > SILENCE_MS) throw new Error(`${key} counts as alive long after its end`)
    }
  }
}

test('after any faults, versions never go back, dead writers expire, and finally every process has the latest entries of all others', async () => {
  await fc.assert(
    fc.property(anyHistory, async (steps) => {
      const history = new History()
      for (const step of steps) await history.run(step)
      await history.heal()
      for (const [i, process] of history.running) {
        const received = [...process.replicator.received.values()]
        const others = KEYS.filter((key, j) => j !== i && (i !== 3 || key !== PROBE))
        expect(received.map(({ key }) => key).sort()).toEqual([...others].sort())
        for (const { key, body, parts, receivedAt } of received) {
          const published = history.published[KEYS.indexOf(key)]
          expect([key, body, parts.get('checks')?.body]).toEqual([key, { published }, { published }])
          expect(history.world.now - receivedAt).toBeLessThan(i === 3 ? 6 * 2000 : SILENCE_MS)
        }
      }
    }),
    { numRuns: 100 },
  )
})
