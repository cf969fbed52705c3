import { isDeepStrictEqual } from 'node:util'
import type { ServerBase } from '@windrose/core'
import { type FoundProblem, fieldsOf } from '@windrose/fleet'
import type { StateFile } from '@windrose/system'
import { DELEGATION_STATES, type DelegationState } from './read-delegation-state.ts'

/** The last known state of each zone that was once delegated to its name servers. It outlives restarts, and never expires. */
export class DelegationStates {
  readonly #server: ServerBase
  readonly #file: StateFile
  readonly #brokenAtStart: ReadonlySet<string>
  /** By apex. A later release may have saved other values. */
  #known: ReadonlyMap<string, unknown>
  #saved: ReadonlyMap<string, unknown> | undefined
  /** A saved fault may have been repaired while this server was stopped, so it pages only after a check was tried. */
  #isRecalled = true

  /** `brokenAtStart` has the zones that lack the key which the last seen DS records name. These page at once. */
  constructor(server: ServerBase, brokenAtStart: ReadonlySet<string>) {
    this.#brokenAtStart = brokenAtStart
    this.#server = server
    this.#file = server.stateFile('delegations.json')
    const content = this.#file.load(server.log)
    this.#saved = new Map(Object.entries(fieldsOf(content?.['zones'])))
    this.#known = new Map([...this.#saved, ...[...brokenAtStart].map((apex) => [apex, 'broken'] as const)])
  }

  of(apex: string): DelegationState | undefined {
    return DELEGATION_STATES.find((standing) => standing === this.#known.get(apex))
  }

  wasDelegated(apex: string): boolean {
    return this.#known.has(apex)
  }

  /** Takes what a check has found, and forgets all zones but `apexes`. A zone without a finding keeps its standing. */
  update(apexes: readonly string[], found?: ReadonlyMap<string, DelegationState>): void {
    if (found !== undefined) this.#isRecalled = false
    const next = new Map<string, unknown>()
    for (const apex of apexes) {
      const standing = found?.get(apex) ?? this.#known.get(apex)
      if (this.wasDelegated(apex) || standing === 'sound' || standing === 'broken') next.set(apex, standing)
    }
    this.#known = next
    if (!this.#server.lifecycle.ownsState.current || isDeepStrictEqual(next, this.#saved)) return
    this.#saved = next
    // The problem `state_not_saved` reports a bad disk, and the next check tries again.
    this.#file
      .save(() => ({ zones: Object.fromEntries(next) }))
      .catch(() => {
        this.#saved = undefined
      })
  }

  /** The problems of the kind `zone_unresolvable`. The zones that are `refused` get SERVFAIL. */
  listProblems(refused: readonly string[]): readonly FoundProblem[] {
    return [...this.#known].flatMap(([apex, standing]): FoundProblem[] => {
      if (standing !== 'gone' && standing !== 'broken') return []
      const what = refused.includes(apex) ? REFUSED : `does not resolve: ${REASONS[standing]}`
      const message = `zone ${apex.slice(0, -1)} ${what}`
      const isDormant = this.#isRecalled && !this.#brokenAtStart.has(apex)
      return [{ level: 'error', subject: apex, about: { zones: [apex] }, message, isDormant }]
    })
  }
}

const REASONS = {
  gone: 'the parent zone no longer delegates it to its name servers',
  broken: 'no DS record of the parent zone matches a key of this server, so validating resolvers refuse its answers',
}
const REFUSED =
  'gets SERVFAIL from this server, which lacks the key that the DS record names: resolvers ask the name servers that have it. Copy their key files here, and reload'
