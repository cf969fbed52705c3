import {
  type EndpointMemory,
  isForgotten,
  loadMemory,
  remember,
  returnedAt,
  type SavedMemory,
  saveMemory,
  TargetState,
} from '@windrose/health'
import type { Endpoint } from '@windrose/steering'
import { rampLengthMs } from '../verdicts/endpoint-cell.ts'
import { STEADY } from '../verdicts/pool-history.ts'
import type { Look } from './look.ts'
import { isMost, keyOf, type Members } from './pool-grades.ts'

/** An endpoint that has left the answers lately. Its memory is "down" while it is unreliable, so a relapse is damped. */
interface Machine<Memory = EndpointMemory> {
  readonly memory: Memory
  /** False while the rest of its pool cannot do without it. */
  readonly isOut: boolean
}

/** By the key of the pool, then by the id of the endpoint. */
export type SavedMachines = Readonly<Record<string, Readonly<Record<string, Machine<SavedMemory>>>>>

/** Leaves unreliable endpoints out of the answers while the rest of their pool can serve (C8). Times are those of LivedClock. */
export class BadMachines {
  readonly #pools = new Map<string, ReadonlyMap<string, Machine>>()

  constructor(saved: SavedMachines, now: number) {
    for (const [key, machines] of Object.entries(saved)) {
      const loaded = Object.entries(machines).map(
        ([id, one]) => [id, { ...one, memory: loadMemory(one.memory, now) }] as const,
      )
      this.#pools.set(key, new Map(loaded))
    }
  }

  /** The keys of the pools that have such endpoints. */
  get keys(): readonly string[] {
    return [...this.#pools.keys()]
  }

  /** The ids of those that are left out, or were until their repair. */
  get out(): ReadonlySet<string> {
    return new Set(
      [...this.#pools.values()].flatMap((machines) => [...machines].flatMap(([id, { isOut }]) => (isOut ? id : []))),
    )
  }

  /** Infinity while an endpoint is unreliable and left out; -Infinity if it was not left out lately. */
  outUntil(endpoint: Endpoint): number {
    const machine = this.#pools.size === 0 ? undefined : this.#pools.get(keyOf(endpoint))?.get(endpoint.id)
    return machine?.isOut ? endOf(machine.memory) : Number.NEGATIVE_INFINITY
  }

  /** Whether the pool of an endpoint has such a machine. */
  hasAny(endpoint: Endpoint): boolean {
    return this.#pools.size > 0 && this.#pools.has(keyOf(endpoint))
  }

  forget(key: string): void {
    this.#pools.delete(key)
  }

  /** Decides which of a pool's endpoints are left out. Returns those that the pool still hands out. */
  step(key: string, members: Members, { index, grades, early, avoids, now }: Look): Members {
    const { rampMs } = index.configuration.health
    const serving = grades.serving(members)
    const known = this.#pools.get(key)
    const memories = new Map<Endpoint, EndpointMemory>()
    for (const one of members) {
      const [memory, grade] = [known?.get(one.id)?.memory, avoids(one) ? early(one, 'avoiding') : undefined]
      if (grade === undefined || (memory === undefined && grade !== 'unreliable')) continue
      const state = grade === 'unreliable' ? TargetState.down : grade === 'open' ? TargetState.none : TargetState.up
      const next = remember(memory ?? STEADY, state, now)
      if (!isForgotten(next, now - rampMs)) memories.set(one, next)
    }
    const isBad = (one: Endpoint): boolean =>
      memories.has(one) && now < endOf(memories.get(one)!) + rampLengthMs(rampMs)
    const wasOut = ({ id }: Endpoint): boolean => known?.get(id)?.isOut === true
    // If the whole pool is sick or overloaded, one machine gets its verdict first by chance. The others are not clean then.
    const bad = serving.filter(isBad)
    const mayLeave = bad.every(wasOut) || grades.isClean(serving.filter((one) => !isBad(one)))
    // If most are bad, the pool is. Leaving some of them out would hide that.
    const choices = isMost(serving, isBad) ? [] : [...(mayLeave ? [bad] : []), bad.filter(wasOut)]
    const out = new Set(choices.find((some) => some.length > 0 && grades.canSpare(some)))
    const isServing = new Set(serving)
    const machines = [...memories].flatMap(([one, memory]) => {
      // One that is down or drained keeps its place, so that it does not return for a moment when it is up again.
      const isOut = isServing.has(one) ? out.has(one) : wasOut(one)
      return isOut || known?.has(one.id) ? [[one.id, { memory, isOut }] as const] : []
    })
    if (machines.length === 0) this.#pools.delete(key)
    else this.#pools.set(key, new Map(machines))
    return serving.filter((one) => !out.has(one))
  }

  save(now: number): SavedMachines {
    const save = ([id, one]: [string, Machine]) => [id, { ...one, memory: saveMemory(one.memory, now) }] as const
    return Object.fromEntries(
      [...this.#pools].map(([key, machines]) => [key, Object.fromEntries([...machines].map(save))]),
    )
  }
}

/** When something that was left as unreliable gets its clients back. Infinity while it is unreliable. */
export function endOf(memory: EndpointMemory): number {
  return memory.verdict === TargetState.down ? Number.POSITIVE_INFINITY : returnedAt(memory)
}
