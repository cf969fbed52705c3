import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { FileContents } from '@windrose/config'
import { BeatLog, Fleet, type FleetProber } from '@windrose/fleet'
import { BEAT_MS, LivedClock, type ProbeTarget, SILENCE_MS, type TargetDetail, type TargetList } from '@windrose/health'
import type { Snapshot } from '@windrose/nameserver'
import type { Compiler } from '@windrose/snapshot'
import { createGeneration } from '@windrose/snapshot'
import { compileEverything, compileZonesAgain } from '@windrose/snapshot/compile/compile-everything'
import { compileGeography } from '@windrose/snapshot/compile/compile-geography'
import { type OpenedSources, openServed } from '@windrose/snapshot/open-served'
import { Verdict } from '@windrose/steering'
import { Value } from '@windrose/system'
import { runWhatIf } from '@windrose/what-if/run-what-if'
import type { WhatIfResult, WhatIfRunner, WhatIfTask } from '@windrose/what-if/what-if-task'
import { pino } from 'pino'
import { MemoryStore, type SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { logVerdictChanges } from '../core/open-fleet.ts'
import { Readiness } from '../core/readiness.ts'
import { TransitionLog } from '../core/transition-log.ts'
import { History } from '../features/history/history.ts'
import { IncidentTracker } from '../features/incidents/incident-tracker.ts'
import { openNotifier } from '../features/notices/open-notifier.ts'
import { Rollouts } from '../features/rollouts/rollouts.ts'
import { SourceJournal } from '../features/sources/source-journal.ts'
import { SourceWriter } from '../features/sources/source-writer.ts'
import { buildSummary } from '../features/status/summary.ts'
import { AnswerRates } from '../features/traffic/answer-rates.ts'
import { ClientShares } from '../features/traffic/client-shares.ts'
import { QueryRateMeter } from '../features/traffic/query-rates.ts'
import { Traffic } from '../features/traffic/traffic.ts'
import { UpdateHandler } from '../features/updates/update-handler.ts'
import { endpointIndexOf } from '../open-parts.ts'
import type { RunningParts } from '../running-parts.ts'

/** The parts of a server with real files, but without threads and sockets. Tests can read what was published and logged. */
export interface ServerFixture extends RunningParts, OpenedSources {
  readonly directory: string
  readonly configFile: string
  readonly published: Snapshot[]
  /** New contents of files, before they are saved. */
  readonly pendingZones: Value<FileContents>
  /** Each time the threads were told to leave CPU for a compilation (true), or that it is over (false). */
  readonly yielded: boolean[]
  readonly lines: Record<string, unknown>[]
  /** Replaces windrose.yaml; the next reload uses it. */
  writeConfig(text: string): void
  /** Sets the check result of an address from now on. */
  report(address: string, verdict: Verdict): Promise<void>
  close(): Promise<void>
}

interface FixtureOptions {
  /** Servers with the same memory share a store; without one a server has no store. */
  readonly memory?: SharedMemory
  readonly name?: string
}

/** Answers in the thread of the test. */
const inlineWhatIf: WhatIfRunner = {
  run: async <Task extends WhatIfTask>(task: Task) => (await runWhatIf(task)) as WhatIfResult<Task>,
}

/** Compiles in the thread of the test. */
export const inlineCompiler: Compiler = {
  everything: async (files) => compileEverything(files),
  zones: async (files, geography) => compileZonesAgain(files, geography),
  geography: async (geo) => compileGeography(geo),
}

export const ZONE = `
$TTL 300
@ IN SOA ns1 hostmaster 1 3600 900 604800 30
  IN NS ns1
ns1 IN A 192.0.2.53
static IN TXT "text"
`

const FEW_PLACES = JSON.stringify(join(__dirname, '../../../../geo-data/test.mmdb'))

/** Two sites, and a third one without capacity. `web` has checks, `plain` has none. */
export const CONFIG = `
listen: 127.0.0.1:5300
state_dir: state
sites:
  fra: { at: [50.11, 8.68], country: DE, capacity: 4000 }
  iad: { at: [38.95, -77.45], country: US, capacity: 3000 }
  sin: { at: [1.35, 103.99], country: SG, title: Singapore }
checks:
  tcp: { type: tcp, port: 80, interval: 5s, timeout: 2s }
services:
  web:
    policy: [{ failover: [fra, iad] }]
    checks: [tcp]
    pools:
      fra: [192.0.2.1, "2001:db8::1"]
      iad: [192.0.2.2]
  plain:
    policy: [{ failover: [fra, sin] }]
    ttl: 60s
    pools:
      fra: [192.0.2.3]
      sin: [192.0.2.4]
geo: { databases: [${FEW_PLACES}] }
zones:
  gslb.example.com:
    records: gslb.zone
    steer: { "@": web, www: web, plain: plain }
`

/** A prober whose results the test sets. */
class ScriptedProber {
  /** The results by address. */
  readonly seen = new Map<string, Verdict>()
  #addresses: ReadonlyMap<string, string> = new Map()
  readonly isCut = false

  get revision(): number {
    return this.seen.size
  }
  setTargets(targets: readonly ProbeTarget[]): void {
    this.#addresses = new Map(targets.map(({ id, address }) => [id, address]))
  }
  /** The numbers for up and down are the same in Verdict and Word. */
  states({ ids }: TargetList): Uint8Array {
    return Uint8Array.from(ids, (id) => this.seen.get(this.#addresses.get(id) ?? '') ?? 0)
  }
  detail(id: string): TargetDetail | undefined {
    const verdict = this.seen.get(this.#addresses.get(id) ?? '')
    return verdict === undefined ? undefined : { isUp: verdict === Verdict.up, reason: 'as told' }
  }
  memory(): ReturnType<FleetProber['memory']> {
    return { seenUp: [], control: [], list: '', words: '' }
  }
  stats(): ReturnType<FleetProber['stats']> {
    const results = { success: 0, failure: 0, inconclusive: 0 }
    const skipped = { still_running: 0, too_many_running: 0, max_concurrent: 0, max_rate: 0 }
    return { isCut: false, targets: this.#addresses.size, running: 0, results, skipped, checks: [], durations: [] }
  }
  async stop(): Promise<void> {}
}

/** The clock of a process that has run long enough to have heard all others. */
function settledClock(): LivedClock {
  let ahead = 0
  const clock = new LivedClock(() => ahead + performance.now())
  for (; ahead <= SILENCE_MS; ahead += BEAT_MS) clock.now()
  return clock
}

export async function openFixture(config: string = CONFIG, options: FixtureOptions = {}): Promise<ServerFixture> {
  const directory = mkdtempSync(join(tmpdir(), 'windrose-server-'))
  const configFile = join(directory, 'windrose.yaml')
  writeFileSync(configFile, config)
  writeFileSync(join(directory, 'gslb.zone'), ZONE)
  const compiled = await compileEverything({ file: configFile })
  if ('refusal' in compiled) throw new Error(`${compiled.refusal}: ${JSON.stringify(compiled.problems)}`)
  const lines: Record<string, unknown>[] = []
  const log = pino({ level: 'debug' }, { write: (line: string) => void lines.push(JSON.parse(line)) })
  const transitions = new TransitionLog(100)
  const first = createGeneration(compiled)
  const { memory, name = 'ns1' } = options
  const stores = memory === undefined ? [] : [new MemoryStore(memory, 'store')]
  const self = { vantage: name === 'ns1' ? 'fra' : 'iad', name }
  const prober = new ScriptedProber()
  const fleet: Fleet = new Fleet(
    {
      self,
      version: '1.2.3',
      startedAt: Date.now(),
      namespace: 'default',
      stores,
      startProber: () => prober,
      clock: settledClock(),
      timeMs: () => Date.now(),
      saved: undefined,
      save: async () => undefined,
      log,
      onVerdictChanges: (changes) => logVerdictChanges(fleet, changes, log, transitions),
    },
    endpointIndexOf(first),
  )
  const published: Snapshot[] = []
  const yielded: boolean[] = []
  const pendingZones = new Value<FileContents>(new Map())
  const sources = openServed(
    {
      compiler: inlineCompiler,
      file: configFile,
      listen: undefined,
      resolvers: ['127.0.0.1:1'],
      pendingZones: [pendingZones],
      endpoints: fleet.sources,
      expired: new Value([]),
      fleet,
      yieldCpu: (isBusy) => yielded.push(isBusy),
      log,
      now: () => Date.now(),
    },
    first,
  )
  const identity = `${self.vantage}/${self.name}`
  const traffic = new Traffic({
    served: sources.served,
    fleet,
    server: identity,
    counting: () => undefined,
    stateDir: directory,
    log,
    now: () => Date.now(),
  })
  const clientShares = new ClientShares({
    served: sources.served,
    fleet,
    whatIf: inlineWhatIf,
    traffic,
    now: () => Date.now(),
  })
  const counted = () => ({ pools: [], moved: [] })
  const history = new History({ stateDir: directory, fleet, server: identity, counted, log, now: () => Date.now() })
  const now = () => Date.now()
  const notifier = openNotifier({
    served: sources.served,
    fleet,
    server: identity,
    history,
    summary: () => buildSummary(fixture, ''),
    log,
    now,
  })
  const incidents = new IncidentTracker({ fleet, server: identity, clientShares, history, notifier, log })
  transitions.follow((transition) => {
    history.addTransition(transition)
    incidents.pollSoon()
  })
  sources.reloader.follow((reload) => history.addReload(reload))
  sources.served.follow(() => published.push(sources.served.current.snapshot))
  const journal = new SourceJournal(directory, fleet.sources, log, now)
  journal.own()
  const writer = new SourceWriter({ fleet, served: sources.served, self, now: () => fixture.now() }, journal)
  const fixture: ServerFixture = {
    startedAt: 1_700_000_000_000,
    now: () => Date.now(),
    stateDir: directory,
    readiness: new Readiness(),
    ...sources,
    rollouts: new Rollouts({ ...sources, fleet, server: identity, log }),
    sources: writer,
    updates: new UpdateHandler({ fleet, served: sources.served, sources: writer, self, log, now: () => fixture.now() }),
    pendingZones,
    fleet,
    self,
    stores,
    transitions,
    beatLog: new BeatLog(fleet),
    answerRates: new AnswerRates(0),
    queryRates: new QueryRateMeter(
      () => undefined,
      () => performance.now(),
    ),
    incidents,
    notifier,
    history,
    log,
    whatIf: inlineWhatIf,
    clientShares,
    traffic,
    loopLag: { maxSeconds: () => 0.25, stop: () => undefined },
    answering: () => undefined,
    directory,
    configFile,
    published,
    yielded,
    lines,
    writeConfig: (text) => writeFileSync(configFile, text),
    report: async (address, verdict) => {
      prober.seen.set(address, verdict)
      fleet.step()
    },
    close: async () => {
      await fixture.rollouts.stop()
      journal.leave()
      incidents.stop()
      await history.stop()
      sources.stop()
      await fleet.stop()
      rmSync(directory, { recursive: true, force: true })
    },
  }
  return fixture
}
