import {
  asksApplication,
  type FailureScore,
  findFront,
  hasVerdict,
  isGatewayError,
  isUpState,
  type ProbeResult,
  type ProbeTarget,
  TargetState,
  usesTls,
} from '@windrose/health'
import type { Timing } from '@windrose/system'
import type { IdleConnection, ProbeHooks } from './probes/probing.ts'

/** What `Fronts` needs of its prober. */
export interface FrontsOptions {
  readonly clock: Timing
  readonly stateOf: (id: string) => TargetState
  readonly scoreOf: (id: string) => FailureScore | undefined
  /** Gives an application probes and a state of its own. */
  readonly onDetach: (application: ProbeTarget) => void
  /** Takes them away again. */
  readonly onAttach: (application: ProbeTarget) => void
  /** Called with a target that may fail now and then, although no sample of it has. */
  readonly onSuspicion: (id: string) => void
}

/** Sends one probe to an application. */
export type AskApplication = (application: ProbeTarget, hooks: ProbeHooks) => Promise<ProbeResult>

/** The applications behind one proxy. Both maps are in the order of their next turns. */
interface Front {
  readonly id: string
  /** The applications that share the state of the front. */
  readonly attached: Map<string, ProbeTarget>
  readonly detached: Map<string, Detached>
  /** The id of the application that is asked next, out of turn. */
  preferred: string | undefined
  /** The ids of those that have joined a running front, and were never asked. They come next. */
  readonly newcomers: Set<string>
  /** The number of its requests that are under way. */
  open: number
  /** The id of the last application that has passed, and the number of passes so far. */
  witness: string | undefined
  passes: number
  /** The number of turns that have failed since, and the application of the last one, unless the proxy itself may have failed that. */
  failures: number
  suspect: ProbeTarget | undefined
  /** When a detached application last had a regular probe. */
  detachedTurnAt: number
}

/** An application that has failed by itself, and is probed apart from its front. */
interface Detached {
  target: ProbeTarget
  /** The probes that it has passed since. */
  passes: number
  /** Whether its last probe has failed. */
  hasFailed?: boolean
  wasDown?: boolean
  /** Whether it gets its next probe without waiting for a turn. */
  isUrgent: boolean
}

/**
 * The proxies that several services share. Each probe of such a front asks the next of its applications, and these share the state of the
 * front. An application that fails by itself is detached: it is then a target like any other, until it passes steadily again.
 * See docs/decisions/applications-take-turns.md.
 */
export class Fronts {
  readonly #options: FrontsOptions
  readonly #byId = new Map<string, Front>()
  readonly #byApplication = new Map<string, Front>()
  /** The application for which each connection was opened. A TLS connection is good only for that name. */
  readonly #openedFor = new WeakMap<IdleConnection, ProbeTarget>()
  /** By `identify`: when an application was removed that was down. An edit of its check or a source may bring it back. */
  readonly #removedDown = new Map<string, number>()

  constructor(options: FrontsOptions) {
    this.#options = options
  }

  /** Adds an application, or renews what its id does not cover. Other targets are ignored. */
  add(target: ProbeTarget, isDetached = false): void {
    const id = findFront(target)?.id
    if (id === undefined) return
    const front = this.#byId.getOrInsertComputed(id, makeFront)
    const known = front.detached.get(target.id)
    const isNew = !this.#byApplication.has(target.id)
    if (known !== undefined) known.target = target
    else if (isNew && (isDetached || this.#removedDown.has(identify(target))))
      front.detached.set(target.id, { target, passes: 0, isUrgent: false })
    else front.attached.set(target.id, target)
    if (isNew && front.passes > 0 && front.attached.has(target.id)) front.newcomers.add(target.id)
    this.#byApplication.set(target.id, front)
  }

  remove(id: string): void {
    const front = this.#byApplication.get(id)
    if (front === undefined) return
    const now = this.#options.clock.monotonicMs()
    for (const [key, removedAt] of this.#removedDown) {
      if (now - removedAt < REMEMBERED_MS) break
      this.#removedDown.delete(key)
    }
    const detached = front.detached.get(id)
    if (detached !== undefined) this.#removedDown.delete(identify(detached.target))
    if (detached !== undefined && !isUpState(this.#options.stateOf(id)))
      this.#removedDown.set(identify(detached.target), now)
    this.#byApplication.delete(id)
    front.newcomers.delete(id)
    front.attached.delete(id)
    front.detached.delete(id)
    if (front.attached.size + front.detached.size === 0) this.#byId.delete(front.id)
  }

  /** The id of the front whose state an application shares; undefined for any other target. */
  attachedTo(id: string): string | undefined {
    const front = this.#byApplication.get(id)
    return front?.attached.has(id) ? front.id : undefined
  }

  /** The ids of the applications that share the state of a target. */
  listAttached(id: string): Iterable<string> {
    return this.#byId.get(id)?.attached.keys() ?? []
  }

  /** Gives an application the next turn. Returns the id of the target that must be probed for it. */
  prefer(id: string): string {
    const front = this.#byApplication.get(id)
    if (!front?.attached.has(id)) return id
    front.preferred = id
    return front.id
  }

  /** Detaches an application that fails now and then elsewhere, unless too many others are examined. */
  examine(id: string): void {
    const front = this.#byApplication.get(id)
    if (front === undefined || this.#options.stateOf(front.id) !== TargetState.up) return
    if (this.#listExamined(front).length < EXAMINED_MAX) this.#detach(front, id)
  }

  /** Whether a regular probe may begin. `isDue`: its pace allows it. The detached applications of a front share one in every second interval. */
  takeTurn({ id, check }: ProbeTarget, isDue: boolean): boolean {
    const front = this.#byApplication.get(id)
    const detached = front?.detached.get(id)
    if (front === undefined || detached === undefined) return isDue
    const now = this.#options.clock.monotonicMs()
    const isNext = front.detached.keys().next().value === id && now - front.detachedTurnAt >= 1.5 * check.intervalMs
    if (!(isNext && isDue) && !detached.isUrgent) return false
    if (!detached.isUrgent) front.detachedTurnAt = now
    detached.isUrgent = false
    moveToEnd(front.detached, id)
    return true
  }

  /** Probes a front by its next application. Undefined for any other target. */
  probe({ id }: ProbeTarget, hooks: ProbeHooks, ask: AskApplication): Promise<ProbeResult> | undefined {
    const front = this.#byId.get(id)
    return front?.attached.size ? this.#askNext(front, hooks, ask) : undefined
  }

  /** The application that has passed last is the witness. If another one fails or is late, the witness decides for the front. */
  async #askNext(front: Front, hooks: ProbeHooks, ask: AskApplication): Promise<ProbeResult> {
    const { attached, newcomers } = front
    const kept = hooks.reuse?.idle && this.#openedFor.get(hooks.reuse.idle)
    // If a limiter admits only one request, a dead application must not get it.
    const isInDoubt = front.open + front.failures === 1 || (hooks.followsBurst && front.failures > 0)
    const wanted = [isInDoubt ? front.witness : undefined, front.preferred, newcomers.values().next().value]
    const application =
      kept ?? attached.get(wanted.find((id) => attached.has(id ?? '')) ?? '') ?? attached.values().next().value!
    if (application.id === front.preferred) front.preferred = undefined
    newcomers.delete(application.id)
    moveToEnd(attached, application.id)
    const result = await this.#ask(front, application, hooks, ask)
    const isFirstFailure = result.outcome === 'failure' && front.failures === 1 && front.suspect === application
    if (!isFirstFailure || result.durationMs >= application.check.timeoutMs / 2) return result
    // If several applications fail now and then, the fault may be common to all. So these failures count for the front.
    if (attached.size < 2 || this.#listExamined(front).length > 0) return result
    const witness =
      (front.witness !== application.id && attached.get(front.witness ?? '')) || attached.values().next().value!
    return { ...(await this.#ask(front, witness, { ...hooks, reuse: undefined }, ask)), first: result }
  }

  async #ask(front: Front, application: ProbeTarget, hooks: ProbeHooks, ask: AskApplication): Promise<ProbeResult> {
    const { reuse } = hooks
    const passesBefore = front.passes
    let isConnected = false
    const onConnect = (): void => {
      isConnected = true
      hooks.onConnect?.()
    }
    front.open++
    const result = await ask(application, { ...hooks, onConnect })
    front.open--
    if (reuse?.left !== undefined && usesTls(application.check)) {
      this.#openedFor.set(reuse.left, application)
      // The next probe must be able to ask another name.
      if (result.outcome === 'failure' && front.attached.size > 1) reuse.left = void reuse.left.close()
    }
    if (result.outcome === 'success') {
      const { suspect, failures } = front
      Object.assign(front, { witness: application.id, passes: front.passes + 1, failures: 0, suspect: undefined })
      if (failures === 1 && suspect !== undefined && suspect.id !== application.id) this.#blame(front, suspect.id)
    } else if (result.outcome === 'failure') {
      const mayBeLimit =
        hooks.followsBurst && !isGatewayError(result) && result.durationMs < application.check.timeoutMs
      const isOwn = !mayBeLimit && (isConnected || (reuse?.idle !== undefined && result.kind !== 'closed'))
      if (mayBeLimit && front.failures === 0) front.preferred = application.id
      if (isOwn && front.passes > passesBefore) this.#blame(front, application.id)
      else Object.assign(front, { failures: front.failures + 1, suspect: isOwn ? application : undefined })
    }
    return result
  }

  /** Detaches an application that has failed while the others pass. */
  #blame(front: Front, id: string): void {
    const examined = this.#listExamined(front)
    if (!this.#detach(front, id)) return
    this.#options.onSuspicion(id)
    if (examined.length >= EXAMINED_MAX && this.#options.stateOf(front.id) !== TargetState.down)
      this.#attach(front, examined.reduce((most, next) => (next.passes > most.passes ? next : most)).target)
  }

  /**
   * Detaches and attaches applications as their results require. Call it when a result of any target has been counted, or a sample, which
   * has no `outcome`.
   */
  see({ id }: ProbeTarget, outcome: ProbeResult['outcome'] | undefined): void {
    const { stateOf, scoreOf, onSuspicion } = this.#options
    if (this.#byId.has(id)) this.#spreadFault(this.#byId.get(id)!)
    const front = this.#byApplication.get(id)
    const detached = front?.detached.get(id)
    if (front === undefined || detached === undefined || outcome === undefined || outcome === 'inconclusive') return
    const isDown = stateOf(id) === TargetState.down
    if (isDown && detached.hasFailed && outcome === 'success') this.#hurryOthers(front, id)
    detached.hasFailed = outcome === 'failure'
    detached.wasDown ||= isDown
    if (outcome === 'failure') return
    const areUp = stateOf(id) === TargetState.up && stateOf(front.id) === TargetState.up
    // It is not dead, so its neighbours may fail as it does.
    if (++detached.passes === 1 && areUp && !detached.wasDown) onSuspicion(front.id)
    // An outage leaves a score too.
    const isSteady = detached.wasDown ? !hasVerdict(scoreOf(id)) : scoreOf(id) === undefined
    if (detached.passes >= PASSES_MIN && areUp && isSteady) this.#attach(front, detached.target)
  }

  /** A repair is often common to many. So each application that returns brings the turns of two others forward. */
  #hurryOthers({ detached }: Front, returning: string): void {
    const waiting = detached
      .values()
      .filter(({ target, hasFailed, isUrgent }) => hasFailed && !isUrgent && target.id !== returning)
    for (const other of waiting.take(2)) other.isUrgent = true
  }

  /**
   * Attaches the applications that have the fault of their front: all if it is refused or silent, and those in doubt if it is unreliable.
   * Those that are down must return by themselves.
   */
  #spreadFault(front: Front): void {
    const { stateOf, scoreOf } = this.#options
    const isUnreachable = stateOf(front.id) === TargetState.down && front.failures > 0 && front.suspect === undefined
    const isUnreliable = front.attached.size > 1 && hasVerdict(scoreOf(front.id))
    if (!isUnreachable && !isUnreliable) return
    for (const [id, { target, passes }] of [...front.detached]) {
      const isInDoubt = passes > 0 && scoreOf(id) !== undefined && !hasVerdict(scoreOf(id))
      if (stateOf(id) !== TargetState.down && (isUnreachable || isInDoubt)) this.#attach(front, target)
    }
  }

  /** Gives an application probes of its own. Returns false for the last application: the front is its own target then. */
  #detach(front: Front, id: string): boolean {
    const target = front.attached.get(id)
    if (target === undefined || front.attached.size === 1) return false
    front.attached.delete(id)
    front.newcomers.delete(id)
    front.detached.set(id, { target, passes: 0, isUrgent: true })
    this.#options.onDetach(target)
    return true
  }

  #attach(front: Front, target: ProbeTarget): void {
    front.detached.delete(target.id)
    front.attached.set(target.id, target)
    this.#removedDown.delete(identify(target))
    this.#options.onAttach(target)
  }

  /** The detached applications that are up. One whose probes have all failed is about to go down. */
  #listExamined({ detached }: Front): readonly Detached[] {
    return detached
      .values()
      .filter(({ target, passes }) => {
        const state = this.#options.stateOf(target.id)
        return passes > 0 ? isUpState(state) : state === TargetState.up
      })
      .toArray()
  }
}

function makeFront(id: string): Front {
  return {
    id,
    attached: new Map(),
    detached: new Map(),
    preferred: undefined,
    newcomers: new Set(),
    open: 0,
    witness: undefined,
    passes: 0,
    failures: 0,
    suspect: undefined,
    detachedTurnAt: Number.NEGATIVE_INFINITY,
  }
}

/** What stays of an application when its check changes. */
function identify({ address, connectTo, check }: ProbeTarget): string {
  return `${address} ${connectTo} ${check.name} ${asksApplication(check) && check.application}`
}

function moveToEnd<Value>(map: Map<string, Value>, key: string): void {
  const value = map.get(key)
  if (map.delete(key)) map.set(key, value!)
}

/** The most detached applications under examination. They share their regular probes, so more would take too long to show a failure. */
const EXAMINED_MAX = 4
/** The passes that a detached application needs to return. One that fails only elsewhere has no score that would keep it detached. */
const PASSES_MIN = 3
const REMEMBERED_MS = 600_000
