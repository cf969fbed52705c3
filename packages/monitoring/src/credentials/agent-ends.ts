import type { CredentialEnd } from '@windrose/core'
import type { Fleet } from '@windrose/fleet'

/** The overdue certificates that agents report. An agent that restarts, or that its certificate locks out, has renewed nothing. */
export class AgentEnds {
  /** By `vantage/name`. `until` is in milliseconds of LivedClock. */
  readonly #known = new Map<string, { readonly ends: readonly CredentialEnd[]; readonly until: number }>()

  list({ roster, clock }: Fleet): readonly CredentialEnd[] {
    const now = clock.now()
    for (const { vantage, name, isAlive, body } of roster.members) {
      const machine = `${vantage}/${name}`
      const known = this.#known.get(machine)
      // An agent has judged by its own clock.
      const ends = body.expiring?.map((end) => ({ ...end, title: `agent ${machine}: ${end.title}`, dueAt: 0, machine }))
      if (ends !== undefined) this.#known.set(machine, { ends, until: now + RESTART_MS })
      else if (known !== undefined)
        this.#known.set(machine, {
          ...known,
          until: isAlive ? Math.min(known.until, now + FIRST_SCAN_MS) : now + RESTART_MS,
        })
    }
    for (const [machine, { until }] of this.#known) if (now >= until) this.#known.delete(machine)
    return [...this.#known.values()].flatMap(({ ends }) => ends)
  }
}

/** An agent that restarts leaves the fleet meanwhile. */
const RESTART_MS = 600_000
/** Its first beats come before it has read its certificates. */
const FIRST_SCAN_MS = 20_000
