import { BEAT_MS, SILENCE_MS } from '@windrose/system'
import { REJOIN_MS, type SourceMoment } from '../../evidence/connectivity.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import type { Exception } from '../../ruling.ts'
import { FLEET } from '../../world/faults.ts'
import type { Checks } from './checks.ts'
import { SPREAD_MS, type Write, type WriteLedger } from './ledger.ts'
import type { Claim } from './pool.ts'

/** Models the lease of one machine: when it cannot have ended yet, and when it must have. */
export class Lease {
  readonly #address: string
  readonly #lengthMs: number
  readonly #ledger: WriteLedger
  readonly #checks: Checks
  readonly #counted = new Set<Write>()
  /** The renewals since the lease may last have ended. */
  #unbroken: Write[] = []
  /** By its renewals alone. */
  #paidUntil = 0
  /** With the time in which a server was not heard. */
  #safeUntil = 0
  /** The processes that have seen it end since its last renewal. */
  readonly #ended = new Set<SimulatedProcess | undefined>()
  /** The days that had passed when it ended. */
  #endedAfterMs = Number.POSITIVE_INFINITY
  #isLastResort = true

  constructor(address: string, lengthMs: number, ledger: WriteLedger, checks: Checks) {
    this.#address = address
    this.#lengthMs = lengthMs
    this.#ledger = ledger
    this.#checks = checks
  }

  observe(moment: SourceMoment): void {
    this.#observeStart(moment)
    this.#observeEnd(moment)
  }

  /** For a server at which the machine is registered. */
  claim(server: ServerMachine): Claim | Exception {
    if (this.#unbroken.some(({ knownAt }) => knownAt.has(server))) return 'listed'
    if (!this.#ended.has(server.process)) return 'ES9'
    return this.#isLastResort ? 'lapsed' : 'removed'
  }

  /** Whether the server keeps it only because a server is not heard. */
  isOverdue({ hearing, now }: SourceMoment, server: ServerMachine): boolean {
    if (this.claim(server) !== 'listed') return false
    const { writes } = this.#ledger
    const learntAt = Math.max(...writes.map(({ knownAt }) => knownAt.get(server) ?? Number.POSITIVE_INFINITY))
    const from = Math.max(hearing.silentSince, hearing.sureSince(server, server), learntAt)
    return now > from + this.#lengthMs + SILENCE_MS + LATE_MS
  }

  #observeStart({ world, hearing, now }: SourceMoment): void {
    for (const write of this.#ledger.writes) {
      if (!write.isAcknowledged || write.addresses.length === 0 || this.#counted.has(write)) continue
      this.#counted.add(write)
      // ES9: a renewal in the last 2 s of a lease may reach the other servers too late.
      if (this.#safeUntil < write.doneAt + BEAT_MS) this.#unbroken = []
      this.#unbroken.push(write)
      this.#paidUntil = write.sentAt + this.#lengthMs
    }
    // ES3: a renewal is lost with the disk of its server.
    if (hearing.forgetful.length > 0) {
      this.#unbroken = this.#unbroken.filter(({ knownAt }) => knownAt.size > 0)
      this.#paidUntil = (this.#unbroken.at(-1)?.sentAt ?? Number.NEGATIVE_INFINITY) + this.#lengthMs
    }
    // ES9: while a server that the others know is not heard, an overdue endpoint stays unless it is down for five minutes.
    const { silentSince, forgotAt, isAcquainted } = hearing
    const isSpared =
      isAcquainted &&
      this.#checks.upSince(this.#address) <= this.#paidUntil &&
      forgotAt < this.#paidUntil - this.#lengthMs - REJOIN_MS
    this.#safeUntil = isSpared ? Math.max(this.#safeUntil, this.#paidUntil) : this.#paidUntil
    if (isSpared && this.#safeUntil > silentSince + 2 * BEAT_MS && this.#unbroken.length > 0) {
      // ES9: after such a time a lease has as much left as that time took, up to its length.
      const leftMs = Math.min(this.#lengthMs, now - silentSince - SILENCE_MS) - BEAT_MS
      this.#safeUntil = Math.max(this.#safeUntil, now + Math.max(leftMs, MARGIN_MS))
    }
    if (this.#safeUntil < now + MARGIN_MS || world.network.has('days', FLEET)) this.#unbroken = []
  }

  /** ES9: a lease ends up to three beats late, and a server counts its whole length from when it first sees it. */
  #observeEnd({ world, hearing, now }: SourceMoment): void {
    const renewedAt = Math.max(0, ...this.#ledger.writes.map(({ doneAt }) => doneAt))
    const dueAt = (since: number): number => since + this.#lengthMs + LATE_MS
    if (now < dueAt(renewedAt + SPREAD_MS)) {
      this.#ended.clear()
      this.#endedAfterMs = Number.POSITIVE_INFINITY
    } else if (now >= dueAt(Math.max(hearing.wholeSince, hearing.cutAt + CONTROL_MS) + REJOIN_MS)) {
      for (const { process } of world.servers) this.#ended.add(process)
      this.#endedAfterMs = Math.min(this.#endedAfterMs, world.network.skippedMs)
    }
    // ES10: it is a last resort for a day at most. A server that has lost its disk may have seen it end only now.
    this.#isLastResort = world.network.skippedMs <= this.#endedAfterMs || Number.isFinite(hearing.forgotAt)
  }
}

/** A server that is cut off asks its control servers so often. */
const CONTROL_MS = 10_000
const LATE_MS = 3 * BEAT_MS
/** The time between two moments at which judges look. */
const MARGIN_MS = 500
