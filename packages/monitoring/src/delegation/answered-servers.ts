import { openSavedValue, type SavedValue, type ServerBase } from '@windrose/core'
import { goodFields } from '@windrose/fleet'
import * as z from 'zod'
import type { NameServerState } from './ask-name-server.ts'

const ANSWERED = goodFields(z.array(z.string()))
const TRANSPORTS = ['udp', 'tcp'] as const

/**
 * Remembers which name servers have answered this server, also over a restart. One that never has may work for everybody else: NAT
 * without hairpin or an outbound firewall can be in the way.
 */
export class AnsweredServers {
  readonly #file: SavedValue
  /** By apex: `TRANSPORT ADDRESS`. */
  readonly #answered: Map<string, readonly string[]>

  constructor(server: ServerBase) {
    this.#file = openSavedValue(server, 'answered-servers.json', 'zones')
    this.#answered = new Map(Object.entries(ANSWERED.parse(this.#file.loaded)))
  }

  /** Takes the states of all name servers of a zone. Returns them without the failures of what has never worked. */
  sift(apex: string, states: readonly NameServerState[]): readonly NameServerState[] {
    const before = this.#answered.get(apex) ?? []
    const answered = states.flatMap((state) =>
      TRANSPORTS.flatMap((transport) => {
        const key = `${transport} ${state.address}`
        return state[transport] === undefined || before.includes(key) ? key : []
      }),
    )
    this.#answered.set(apex, answered)
    return states
      .filter(({ address }) => answered.includes(`udp ${address}`))
      .map((state) => (answered.includes(`tcp ${state.address}`) ? state : { ...state, tcp: undefined }))
  }

  /** Forgets all zones but `apexes`, and saves the rest. */
  keep(apexes: readonly string[]): void {
    const kept = new Set(apexes)
    for (const apex of this.#answered.keys()) if (!kept.has(apex)) this.#answered.delete(apex)
    this.#file.save(Object.fromEntries(this.#answered))
  }
}
