import { isDeepStrictEqual } from 'node:util'
import {
  asksApplication,
  burstMs,
  type Check,
  earlyScoreOf,
  findFront,
  findTwins,
  hasVerdict,
  isAsPatient,
  PATTERN,
  type ProbeResult,
  type ProbeTarget,
  SUSPICION,
  TargetState,
} from '@windrose/health'
import { realClock } from '@windrose/system'
import { ConnectivityTest } from './connectivity-test.ts'
import { askControl } from './control-rounds.ts'
import { CountedFailures } from './counted-failures.ts'
import { Fronts } from './fronts.ts'
import { CounterRates } from './load/read-load-figure.ts'
import { type Observation, Observations } from './observations.ts'
import { OriginLimits } from './origin-limits.ts'
import { OtherSites } from './other-sites.ts'
import { PassedHosts } from './passed-hosts.ts'
import type { Prober, ProberHost, ProberOptions, SampleListener } from './prober-types.ts'
import { openCheckFiles } from './probes/check-files.ts'
import { probe } from './probes/probe.ts'
import type { ProbeSignal } from './probes/probe-signal.ts'
import type { ProbeHooks, ProbeSurroundings } from './probes/probing.ts'
import { createNameResolver } from './probes/resolve-name.ts'
import { HandshakeGate } from './probes/tls/handshake-gate.ts'
import { createTrustStore } from './probes/tls/trust-store.ts'
import { addResult, type DetailState, isPassive, reportDetail, withOwnWarning } from './reported-detail.ts'
import { Reporter } from './reporter.ts'
import { DurationHistogram } from './schedule/duration-histogram.ts'
import { discountPause, LostTime } from './schedule/lost-time.ts'
import { Scheduler } from './schedule/scheduler.ts'
import { Scores } from './scores.ts'
import { Uplink } from './uplink.ts'

/** Starts a prober without targets. */
export function startProber(
  options: ProberOptions,
  host: ProberHost = { clock: realClock, probe, askControl },
): Prober {
  const { clock } = host
  const { name, localDir, descriptors, maxRunning, random, now, onStateChange, onObservation, onResult } = options
  const reporter = new Reporter(options.memory)
  const observations = new Observations()
  const lost = new LostTime(clock)
  const counters = new CounterRates()
  const handshakes = new HandshakeGate()
  const details = new Map<string, DetailState>()
  const scores = new Scores(clock, options.memory)
  const limits = new OriginLimits(clock, options.memory)
  const hosts = new PassedHosts(clock, options.memory)
  const failures = new CountedFailures(clock, (id) => show(targets.get(id)!))
  const durations = new Map<Check['type'], DurationHistogram>()
  const localFiles = openCheckFiles(localDir)
  const surroundings: ProbeSurroundings = {
    resolveName: createNameResolver(options.resolvers),
    now,
    isClockDoubted: () => isClockDoubted,
    lostMs: () => lost.ms,
    busyMs: () => lost.busyMs,
    trust: createTrustStore(localFiles),
    localFiles,
    handshakes,
  }
  let targets = new Map<string, ProbeTarget>()
  const doubts: string[] = []
  let onQuickSample: SampleListener | undefined
  let isClockDoubted = false

  const fronts = new Fronts({
    clock,
    stateOf: (id) => reporter.stateOf(id),
    scoreOf: (id) => scores.get(id),
    onDetach: (application) => {
      const { id } = application
      const front = findFront(application)!
      reporter.changeTargets([application], [], clock.monotonicMs())
      reporter.inherit(id, front.id)
      scores.inherit(id, front.id)
      scheduler.changeTargets([application], [])
    },
    onSuspicion: (id) => {
      if (scores.get(id) === undefined) scores.add(id, 'failed', 'regular')
      scheduler.hearDoubts([SUSPICION + id])
    },
    onAttach: ({ id }) => {
      reporter.changeTargets([], [id], clock.monotonicMs())
      scheduler.changeTargets([], [id])
      scores.forget(id)
      failures.forget(id)
      showAttached(id)
    },
  })
  const prefer = (id: string): string => fronts.prefer(id)
  /** The targets that were down before the start. Sources may add them late. */
  const wereDown = new Set(options.memory?.down)
  const addToFront = (target: ProbeTarget, twin = target): void => {
    if (asksApplication(target.check))
      fronts.add(target, wereDown.delete(target.id) || scores.get(twin.id) !== undefined)
  }
  /** The targets with probes of their own. A front comes before its applications, which share its pace. */
  const listScheduled = (all: readonly ProbeTarget[]): readonly ProbeTarget[] => [
    ...all.filter(({ check }) => !asksApplication(check)),
    ...all.filter(({ id, check }) => asksApplication(check) && fronts.attachedTo(id) === undefined),
  ]

  /** Gives an application what is seen of its front. */
  const showAttached = (id: string): void => {
    const front = fronts.attachedTo(id) ?? ''
    const shared = observations.get(front)
    if (shared === undefined) return
    // One stray failure of a large front must not fill the list of counts.
    const isCounted =
      (shared.early ?? (shared.detail?.failedPercent || undefined)) !== undefined ||
      (shared.sampled !== undefined && scheduler.isCompared(front))
    const detail = withOwnWarning(shared.detail, details.get(id))
    const observation = { ...shared, detail, sampled: isCounted ? shared.sampled : undefined }
    if (isDeepStrictEqual(observation, observations.get(id))) return
    observations.set(id, observation)
    onObservation?.(id, observation)
    onStateChange()
  }

  const show = ({ id, check }: ProbeTarget): void => {
    if (fronts.attachedTo(id) !== undefined) return void showAttached(id)
    const before = observations.get(id)
    const known = details.get(id)
    if (before?.isUnproven && known === undefined && !reporter.isCut) return
    const alive = check.isAuxiliary ? STATE_AFTER[known?.latest.outcome ?? 'inconclusive'] : reporter.stateOf(id)
    const updated = known && reportDetail(known, alive, check, clock.monotonicMs(), scores.get(id))
    if (updated !== undefined) details.set(id, updated)
    if (before === undefined) return
    // Requests that reach a passive target fail, and so it counts for votes and for the failed share.
    const passive = isPassive(known, alive)
    const state = passive ? TargetState.down : alive
    const hasFailed = passive || failures.has(id) || known?.results.success === undefined
    const counted = check.isAuxiliary ? undefined : countedAs(state, hasFailed)
    const early = earlyScoreOf(scores.get(id))
    const sampled = scores.countOf(id)
    const hasTurned = before.state !== state || before.detail?.isPassive !== updated?.reported?.isPassive
    const isNews =
      hasTurned || before.counted !== counted || before.early !== early || before.sampled?.[1] !== sampled?.[1]
    const isUnproven = (before.isUnproven && known?.results.success === undefined) || undefined
    const isSame = before.detail === updated?.reported && before.sampled === sampled && before.isUnproven === isUnproven
    if (!isNews && isSame) return
    const observation = { state, detail: updated?.reported, counted, early, sampled, isUnproven }
    observations.set(id, observation)
    onObservation?.(id, observation)
    for (const application of fronts.listAttached(id)) showAttached(application)
    // The first answers of a server wait for the first results.
    if (isNews || before.detail === undefined) onStateChange()
  }

  const showAll = () => {
    for (const target of targets.values()) show(target)
    if (observations.isCut === reporter.isCut) return
    observations.isCut = reporter.isCut
    onStateChange()
  }

  const forget = (id: string): void => {
    details.delete(id)
    scores.forget(id)
    limits.forget(id)
    failures.forget(id)
    uplink.forget(id)
  }

  const askOtherSites = (): OtherSites =>
    new OtherSites({
      vantage: options.vantage,
      targets: targets.values().filter(isOfEndpoint).toArray(),
      details,
      probe: (target, signal, hooks) => host.probe(target, surroundings, signal, hooks),
    })

  const connectivity = new ConnectivityTest({ host, reporter, lostMs: () => lost.ms, askOtherSites, onEnd: showAll })
  const uplink = new Uplink({
    clock,
    vantage: options.vantage,
    listControls: () => reporter.listControls(),
    askControl: host.askControl,
    lostMs: () => lost.ms,
    onLossy: () => {
      // The first timeouts came before the test had ended.
      for (const target of targets.values())
        if (uplink.leadsOut(target) && scores.dropSuspicion(target.id)) show(target)
    },
  })

  const ask = (target: ProbeTarget, signal: ProbeSignal, hooks: ProbeHooks): Promise<ProbeResult> =>
    host.probe(target, surroundings, signal, {
      earlier: details.get(target.id),
      recalled: hosts.get(target.id),
      hasPassedElsewhere: (name) => hosts.hasPassedAnywhere(target.check, name),
      ...hooks,
    })

  /** The result is that of the front, so only its details are kept for the application. */
  const askInTurn = async (application: ProbeTarget, signal: ProbeSignal, hooks: ProbeHooks): Promise<ProbeResult> => {
    const { id } = application
    const result = await ask(application, signal, hooks)
    if (result.outcome === 'inconclusive' || !targets.has(id)) return result
    hosts.take(application, result)
    details.set(id, addResult(details.get(id), result, clock.monotonicMs(), now()))
    showAttached(id)
    const { host: _, searchIn: __, ...ofFront } = result
    return ofFront
  }

  const scheduler: Scheduler = new Scheduler({
    agent: name,
    clock,
    random,
    maxRunning,
    descriptors,
    renewalsPerSecond: host.renewalsPerSecond,
    isCongested: (owner) => handshakes.isCongested(owner),
    isInTransition: ({ id }) => reporter.isInTransition(id),
    mayFall: (id) => reporter.mayFall(id),
    isLost: (id) => reporter.isLost(id),
    takeTurn: (target, isDue) => fronts.takeTurn(target, isDue),
    onDoubt: (id) => {
      doubts.push(id)
      if (targets.has(id)) uplink.suspect(targets.get(id)!)
      onStateChange()
    },
    probe: async (target, signal, hooks, pace) => {
      const lostBefore = lost.ms
      const busyBefore = lost.busyMs
      const previous = details.get(target.id)?.latest
      const inTurn = fronts.probe(target, hooks, (application, own) => askInTurn(application, signal, own))
      const result = await (inTurn ?? ask(target, signal, hooks))
      const counted = discountPause(result, lost.ms - lostBefore, target.check, previous, lost.busyMs - busyBefore)
      uplink.seeResult(target, counted)
      if (pace === 'quick') return counted
      const { downAfterMs, intervalMs } = target.check
      return counters.convert(target.id, counted, clock.monotonicMs(), downAfterMs === undefined ? 0 : intervalMs / 2)
    },
    lostMs: () => lost.ms,
    scores,
    limits,
    onSample: (target, sample, pace) => {
      if (!uplink.weighSample(target, sample)) return
      if (scores.add(target.id, sample, pace, scheduler.isCompared(target.id), burstMs(target.check))) show(target)
      fronts.see(target, undefined)
      if (pace !== 'quick' || onQuickSample === undefined) return
      for (const id of [target.id, ...fronts.listAttached(target.id)]) onQuickSample(id, sample === 'failed')
    },
    onCounted: ({ id }, hasFailed, durationMs) => failures.take(id, hasFailed, durationMs),
    onResult: (target, result) => {
      if (result.outcome !== 'inconclusive') observe(durations, target.check.type, result.durationMs)
      const { sweeps } = reporter
      const isDown = (): boolean => reporter.stateOf(target.id) === TargetState.down
      const wasDown = isDown()
      const isNeeded = scheduler.isNeeded(target.id) && !hasVerdict(scores.get(target.id))
      if (!result.isLimit)
        reporter.take(target, { ...result, isNeeded, silenceMs: uplink.silenceMs(target) }, clock.monotonicMs())
      // Lost packets take a target down too, but by timeouts.
      const isRestart = !wasDown && isDown() && result.durationMs < target.check.timeoutMs
      if (result.outcome === 'success' || isRestart) scores.endRun(target.id, result.outcome === 'failure')
      hosts.take(target, result)
      details.set(target.id, addResult(details.get(target.id), result, clock.monotonicMs(), now()))
      if (reporter.sweeps === sweeps) show(target)
      else showAll()
      fronts.see(target, result.outcome)
      if (result.outcome !== 'success' || reporter.isCut) void connectivity.run()
      onResult?.(target, result)
    },
  })
  const stopRounds = clock.every(POLL_MS, () => {
    void connectivity.run()
    uplink.poll()
  })

  return {
    setTargets: (all, control) => {
      const probed = all.filter(({ check }) => check.type !== 'push')
      const twins = findTwins([...targets.values()], probed)
      const wanted = new Map(probed.map((target) => [target.id, target]))
      for (const id of targets.keys()) if (!wanted.has(id)) fronts.remove(id)
      for (const target of probed) addToFront(target, twins.get(target.id))
      targets = wanted
      const scheduled = listScheduled(probed)
      const taken = observations.retain(targets, twins)
      for (const [id, { id: earlier, check }] of twins) {
        // The server's own thread has taken over its copy of the vote, which may be older.
        onObservation?.(id, observations.get(id)!)
        limits.inherit(id, earlier)
        if (!taken.has(earlier) || fronts.attachedTo(id) !== undefined) continue
        scores.inherit(id, earlier)
        if (!isAsPatient(targets.get(id)!.check, check) && reporter.stateOf(earlier) !== TargetState.down) continue
        reporter.inherit(id, earlier)
        if (details.has(earlier)) details.set(id, structuredClone(details.get(earlier)!))
      }
      for (const id of details.keys()) if (!targets.has(id)) forget(id)
      reporter.setTargets(scheduled.filter(isOfEndpoint), control, clock.monotonicMs())
      counters.retain(targets)
      hosts.setTargets(targets, twins)
      showAll()
      scheduler.setTargets(scheduled)
      void connectivity.run()
    },
    changeTargets: (all, gone) => {
      const added = all.filter(({ check }) => check.type !== 'push')
      for (const id of gone) {
        targets.delete(id)
        fronts.remove(id)
        forget(id)
        counters.forget(id)
      }
      for (const target of added) {
        targets.set(target.id, target)
        addToFront(target)
      }
      const scheduled = listScheduled(added)
      const { sweeps } = reporter
      reporter.changeTargets(scheduled.filter(isOfEndpoint), gone, clock.monotonicMs())
      observations.change(added, gone)
      hosts.changeTargets(added, gone)
      if (reporter.sweeps !== sweeps) showAll()
      for (const { id } of added) showAttached(id)
      scheduler.changeTargets(scheduled, gone)
    },
    doubtClock: (isDoubted) => {
      isClockDoubted = isDoubted
    },
    takeTurn: (turn) => scheduler.takeTurn(turn),
    takeDoubts: () => doubts.splice(0),
    hearDoubts: (doubts) => {
      for (const doubt of doubts) if (doubt.startsWith(PATTERN)) fronts.examine(doubt.slice(PATTERN.length))
      scheduler.hearDoubts([...new Set(doubts.map((doubt) => doubt.replace(/\w+$/, prefer)))])
    },
    sample: (ids, listener) => {
      onQuickSample = listener
      scheduler.sample(ids.map(prefer))
    },
    get isCut() {
      return observations.isCut
    },
    get revision() {
      return observations.revision + hosts.revision
    },
    states: (list) => observations.states(list),
    detail: (id) => observations.get(id)?.detail,
    unreliable: () => observations.unreliable(),
    passive: () => observations.passive(),
    counted: () => observations.counted(),
    early: () => observations.early(),
    sampled: () => observations.sampled(),
    memory: () => ({
      ...reporter.memory(),
      ...scores.memory(targets),
      ...hosts.memory(targets),
      ...limits.memory(targets),
    }),
    stats: () => ({
      ...scheduler.stats,
      isCut: reporter.isCut,
      isUntested: reporter.isUntested,
      isLossy: uplink.isLossy,
      starvedPercent: lost.starvedPercent,
      limited: limits.listChecks(targets),
      durations: [...durations].map(([type, histogram]) => ({ type, ...histogram.counts })),
    }),
    stop: async () => {
      connectivity.stop()
      stopRounds()
      scheduler.stop()
      failures.stop()
      lost.stop()
    },
  }
}

const POLL_MS = 1000
const STATE_AFTER = { success: TargetState.up, failure: TargetState.down, inconclusive: TargetState.none }

function countedAs(state: TargetState, hasFailed: boolean): Observation['counted'] {
  if (state === TargetState.none) return undefined
  return hasFailed ? 'failed' : state === TargetState.up ? undefined : 'passed'
}

function isOfEndpoint({ check }: ProbeTarget): boolean {
  return !check.isAuxiliary
}

function observe(durations: Map<Check['type'], DurationHistogram>, type: Check['type'], durationMs: number): void {
  const histogram = durations.getOrInsertComputed(type, () => new DurationHistogram())
  histogram.observe(durationMs)
}
