import { teamOfService } from '@windrose/config'
import type { Server } from '@windrose/core'
import { type ReloadOutcome, steeredNames } from '@windrose/snapshot'
import { printableText } from '@windrose/text'
import { causeOfSwitch } from './cause-of-switch.ts'
import { headRollout, type Rollout, type RolloutLedger, runningRollout, wantedBy } from './ledger.ts'
import { AddedAddresses } from './new-addresses.ts'
import { OwnSettings } from './own-settings.ts'
import { type PackedRevision, revisionHash } from './revision-cache.ts'
import { RevisionTrial } from './revision-trial.ts'
import type { RevisionFinding } from './step-rollouts.ts'

/** Finds a revision by its hash. Undefined while no server offers it. */
type Obtain = (hash: string) => Promise<PackedRevision | undefined>

/** Makes this server serve what the ledger wants, and puts the running rollout on trial. */
export class RevisionFollower {
  readonly own: OwnSettings
  readonly newAddresses: AddedAddresses
  readonly #server: Server
  readonly #obtain: Obtain
  /** What this server serves while the ledger has no head. After the loss of the ledger, that is the revision on the disk. */
  readonly #atStart: string | null
  #trial: { readonly id: string; readonly trial: RevisionTrial } | undefined
  /** By the id of a rollout; the own files before the first one have an empty id. */
  readonly #refusals = new Map<string, { readonly why: string; readonly at: number }>()
  #problem: string | undefined
  #isSwitching = false
  /** The rollout for which the files that are served were read again. */
  #rereadFor: string | undefined
  /** The rollout that this server last switched to. */
  #switchedTo: string | undefined

  constructor(server: Server, obtain: Obtain) {
    this.#server = server
    this.#obtain = obtain
    this.own = new OwnSettings(server)
    this.newAddresses = new AddedAddresses(server.fleet)
    this.#atStart = this.serving
    // The operator may have repaired what made this server refuse, also by an edit that fails the reload because it is hidden.
    server.loader.reloader.follow(
      ({ outcome, trigger }) => (outcome.reloaded || trigger !== 'apply') && this.#refusals.clear(),
    )
  }

  /** The hash of the revision that is served; null for the own files. */
  get serving(): string | null {
    const { applied } = this.#server.loader.reloader
    return applied === undefined || applied.isOwn ? null : revisionHash(applied)
  }

  /** Whether a revision is being compiled, so that `serving` is about to change. */
  get isSwitching(): boolean {
    return this.#isSwitching
  }

  /** Why this server does not serve what it should. */
  get problem(): string | undefined {
    return this.#problem
  }

  /** The hash of the last good revision. */
  goodIn(ledger: RolloutLedger): string | null {
    if (ledger.every(({ doneAt }) => doneAt === undefined)) return this.#atStart
    return headRollout(ledger)?.content ?? null
  }

  /** Keeps the own files as the way back, if they are served and not on trial. */
  async keepOwn(ledger: RolloutLedger): Promise<void> {
    if (ledger.some(({ id, doneAt }) => id === this.#rereadFor && doneAt === undefined)) return
    await this.own.keep(headRollout(ledger)?.generation ?? 0)
  }

  /** Ends any trial, and serves the last good revision. */
  async serveGood(ledger: RolloutLedger): Promise<void> {
    const { fleet } = this.#server
    this.#trial = undefined
    this.#problem = await this.#serve(ledger, headRollout(ledger), this.goodIn(ledger))
    fleet.verdicts.release(fleet.endpointIndex)
    if (runningRollout(ledger) === undefined) await this.own.tidy()
  }

  /** Takes the next step towards what the ledger wants. Call it once at a time. */
  async follow(ledger: RolloutLedger): Promise<void> {
    const { fleet, id } = this.#server
    const running = runningRollout(ledger)
    const isDue = running !== undefined && wantedBy(ledger, id) === running
    if (!isDue || this.#trial?.id !== running.id) {
      // A trial compares with the last good revision, never with an aborted one that is still served.
      const wasGood = this.serving === this.goodIn(ledger)
      await this.serveGood(ledger)
      if (!isDue || !(wasGood || this.#problem !== undefined) || !RevisionTrial.canBegin(fleet)) return
    }
    if (running.content !== null && (await this.#obtain(running.content)) === undefined) {
      this.#problem = formatLack(running)
      return
    }
    const isRollback = running.kind === 'rollback'
    if (this.#trial === undefined) {
      this.#beginTrial(running)
      fleet.verdicts.holdChanged()
    }
    // No failure of an endpoint aborts a rollback, so its checks must count while it waits for other servers.
    if (isRollback && running.agreed.includes(id)) fleet.verdicts.release(fleet.endpointIndex)
    this.#problem = await this.#serve(ledger, running, running.content)
  }

  /** The result of this server's trial of the running rollout. A fault aborts the rollout. */
  evaluate({ id, content, agreed, first }: Rollout): RevisionFinding {
    const refusal = this.#refusals.get(id)
    if (refusal !== undefined) return { fault: `refused: ${refusal.why}` }
    if (this.#trial?.id !== id || this.serving !== content) return 'pending'
    // Until all have agreed, a fault that shows late still counts.
    const finding = this.#trial.trial.poll(first === this.#server.id)
    if (typeof finding === 'object') return { fault: printableText(finding.fault, WHY_MAX) }
    return agreed.includes(this.#server.id) ? 'agrees' : finding
  }

  #beginTrial(rollout: Rollout): void {
    const { fleet, served } = this.#server
    const names = (): ReturnType<typeof steeredNames> => steeredNames(served.current.compiled.zones)
    const isOverruled = (endpoint: string): boolean =>
      teamOfService(served.current.compiled.configuration, endpoint)?.isOverruled === true
    this.#trial = { id: rollout.id, trial: new RevisionTrial(fleet, names, rollout, isOverruled) }
  }

  /** Sources change their lists while a revision compiles. The trial reads both sides at the switch, so it does not blame the revision. */
  async #switchOnTrial(rollout: Rollout, serve: () => ReloadOutcome): Promise<ReloadOutcome> {
    const { fleet, served } = this.#server
    await served.joined()
    // A server that has gone blind meanwhile compares with what it knew before the compilation.
    if (RevisionTrial.canBegin(fleet)) this.#beginTrial(rollout)
    const before = fleet.endpointIndex
    const outcome = serve()
    // The revision itself may remove a source.
    await served.joined()
    this.newAddresses.record(rollout.id, before)
    this.#trial?.trial.poll()
    return outcome
  }

  /** Returns the problem, if there is one. */
  async #serve(
    ledger: RolloutLedger,
    rollout: Rollout | undefined,
    content: string | null,
  ): Promise<string | undefined> {
    const { fleet } = this.#server
    if (this.serving === content) return undefined
    const packed = content === null ? undefined : await this.#obtain(content)
    if (content !== null && packed === undefined) return formatLack(rollout)
    const id = rollout?.id ?? ''
    for (const [key, { at }] of this.#refusals) if (fleet.clock.now() - at >= RETRY_MS) this.#refusals.delete(key)
    if (!this.#refusals.has(id)) {
      const outcome = await this.#switchTo(ledger, rollout, packed)
      if (outcome.reloaded) return undefined
      this.#refusals.set(id, { why: formatRefusal(outcome), at: fleet.clock.now() })
    }
    return `refuses ${content === null ? 'its local configuration' : `the revision of rollout ${id}`}: ${this.#refusals.get(id)!.why}`
  }

  async #switchTo(ledger: RolloutLedger, rollout?: Rollout, packed?: PackedRevision): Promise<ReloadOutcome> {
    this.#isSwitching = true
    try {
      await this.keepOwn(ledger)
      const revision = packed?.revision ?? this.own.revisionFor(rollout)
      const isWayBack = rollout?.kind !== 'apply' || rollout.doneAt !== undefined
      const undone = ledger.find(({ id, aborted }) => id === this.#switchedTo && aborted !== undefined)
      const { by, ...cause } = causeOfSwitch(rollout, isWayBack ? undone : undefined)
      const outcome = await this.#server.loader.reloader.apply(revision, by, {
        isWayBack,
        team: rollout?.team,
        ...cause,
        ...(rollout &&
          rollout.id === this.#trial?.id && { aroundSwitch: (serve) => this.#switchOnTrial(rollout, serve) }),
      })
      if (!outcome.reloaded) return outcome
      this.#switchedTo = rollout?.id
      this.#rereadFor = revision === undefined ? rollout?.id : undefined
      if (revision?.isOwn) await this.keepOwn(ledger)
      return outcome
    } finally {
      this.#isSwitching = false
    }
  }
}

function formatLack(rollout: Rollout | undefined): string {
  return `lacks the revision of ${rollout === undefined ? 'its start' : `rollout ${rollout.id}`}: no server offers it`
}

function formatRefusal({ failure: { message, problems } }: ReloadOutcome & { reloaded: false }): string {
  const first = problems.find(({ severity }) => severity === 'error')
  return printableText(first === undefined ? message : `${message}: ${first.message}`, WHY_MAX)
}

const WHY_MAX = 500
const RETRY_MS = 300_000
