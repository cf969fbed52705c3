import type { ServerMachine } from '../../host/server-machine.ts'
import type { World } from '../../world/world.ts'
import { FAILS_AT } from './scene.ts'

/** A server's estimate of the share of failed requests. */
export interface Estimate {
  readonly share: number
  /** For so long the server had data. */
  readonly coveredMs: number
}

/** Adds up what each server estimates for a service, from FAILS_AT until a time on the timeline. */
export class Estimates {
  readonly #name: string
  readonly #until: number
  readonly #sums = new Map<ServerMachine, { failedMs: number; coveredMs: number }>()

  constructor(name: string, until: number) {
    this.#name = name
    this.#until = until
  }

  /** Call it before the machines start. */
  readonly follow = ({ servers, timeline }: World): void => {
    for (const server of servers) {
      const sums = { failedMs: 0, coveredMs: 0 }
      this.#sums.set(server, sums)
      server.shareFollowers.push(({ services, elapsedMs }) => {
        const share = services.get(this.#name)?.share
        if (share === undefined || timeline.now <= FAILS_AT || timeline.now > this.#until) return
        sums.failedMs += share * elapsedMs
        sums.coveredMs += elapsedMs
      })
    }
  }

  /** By the name of the server. */
  get all(): ReadonlyMap<string, Estimate> {
    return new Map(
      this.#sums
        .entries()
        .map(([{ name }, { failedMs, coveredMs }]) => [name, { share: failedMs / Math.max(1, coveredMs), coveredMs }]),
    )
  }
}
