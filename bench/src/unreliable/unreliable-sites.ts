import { constants, cpus, getPriority, setPriority } from 'node:os'
import { join } from 'node:path'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as pause } from 'node:timers/promises'
import { CHECK_DEFAULTS } from '@windrose/health'
import { machineTime } from '../measure/machine-time.ts'
import { type Rival, Rivals } from '../outage/rivals.ts'
import { commandIn } from '../peers/windrose.ts'
import { peerVersion } from '../report/describe-run.ts'
import type { Suite } from '../suites/bench.ts'
import { FaultyOrigins } from './faulty-origins.ts'
import { type Batch, type Outcome, playTrials } from './play-trials.ts'
import { gdnsdTitle, OTHER, OWN, reportTrials, STEADY } from './report-trials.ts'
import { BATCHES, SMALL_STANDBYS, type Trial } from './scenes.ts'
import { type Cost, playSmallStandbys } from './small-standbys.ts'
import { Lookups } from './user.ts'

/** What share of the users' requests fails while a site half works, and how often users move without need. */
export const unreliableSites: Suite = async ({ folder, against, soakSeconds, say }) => {
  const counted = BATCHES.flat().flatMap(({ scene, addresses }) => (STEADY.includes(scene) ? addresses : []))
  const origins = new FaultyOrigins(join(folder, 'faulty-origins'), counted)
  const lookups = new Lookups()
  const intervalS = CHECK_DEFAULTS.intervalMs / 1000
  const powerdnsSettings = [...POWERDNS, ...(Number.parseInt(peerVersion('pdns_server'), 10) >= 5 ? [POWERDNS_5] : [])]
  const ttlOf = async ({ title, port }: Rival, [trial]: readonly Trial[]): Promise<number> => {
    const answer = await lookups.ask(port, trial!.name)
    if (answer === undefined) throw new Error(`${title} gave no address after its start: use an idle machine`)
    return answer.ttl
  }
  const startBatch = async (starter: Rivals, trials: readonly Trial[]): Promise<Batch> => {
    const rivals = [await starter.windrose(OWN, '/healthz', { servers: 1 })]
    // A fleet takes more processor time than all peers together, so a second one skips the batch that only repeats scenes.
    if (against !== undefined && trials !== BATCHES[1])
      rivals.push(await starter.windrose(OTHER, '/other', { servers: 1, command: commandIn(against) }))
    const ttlS = await ttlOf(rivals[0]!, trials)
    for (const { title, ...settings } of powerdnsSettings) {
      const powerdns = await starter.powerdns(title, { ...settings, ttlS })
      // PowerDNS starts to check an address when it is first asked for it.
      for (const { name } of trials) await lookups.ask(powerdns.port, name)
      rivals.push(powerdns)
    }
    rivals.push(await starter.gdnsd('gdnsd, defaults', {}, ttlS))
    for (const failures of [1, 3])
      rivals.push(await starter.gdnsd(gdnsdTitle(failures), { interval: intervalS, down_thresh: failures }, ttlS))
    for (const failures of [4, 6])
      rivals.push(
        await starter.gdnsd(
          `gdnsd, interval 2, \`down_thresh\` ${failures}`,
          { interval: 2, down_thresh: failures },
          ttlS,
        ),
      )
    return { trials, rivals }
  }
  const priority = getPriority()
  const playRound = async (round: readonly (readonly Trial[])[]): Promise<Round> => {
    const starters = round.map((trials) => new Rivals(folder, trials))
    try {
      const batches: Batch[] = []
      for (const [i, trials] of round.entries()) batches.push(await startBatch(starters[i]!, trials))
      await pause(SETTLE_MS)
      const ttlsMs = new Map<Rival, number>()
      for (const { trials, rivals } of batches)
        for (const rival of rivals) ttlsMs.set(rival, 1000 * (await ttlOf(rival, trials)))
      const ttls = ttlsMs
        .values()
        .map((ms) => ms / 1000)
        .toArray()
      if (new Set(ttls).size > 1)
        throw new Error(`the balancers answer with the TTLs ${ttls.join(', ')}: expected the same from all`)
      say(`${round.flat().length} trials begin within minutes, and last up to ${soakSeconds} s`)
      // One thread plays all users, and must not wait behind the dozens of threads of the balancers.
      setPriority(constants.priority.PRIORITY_HIGHEST)
      const delay = monitorEventLoopDelay()
      delay.enable()
      const busyBefore = machineTime()
      const from = performance.now()
      const stage = { origins, lookups, spanMs: 1000 * soakSeconds, ttlsMs }
      const small = batches.find(({ trials }) => trials === SMALL_STANDBYS)
      const roomy = batches.filter((batch) => batch !== small)
      const [outcomes, costs] = await Promise.all([
        playTrials(roomy, stage),
        small === undefined ? [] : playSmallStandbys(small, stage),
      ])
      delay.disable()
      const busyShare = (machineTime() - busyBefore) / 1e6 / (performance.now() - from) / cpus().length
      return { outcomes, costs, busyShare, stallMs: delay.max / 1e6 }
    } finally {
      setPriority(priority)
      await Promise.all(starters.map((rivals) => rivals.stop()))
    }
  }
  await origins.start()
  try {
    // All batches together would fill two cores, and a prober that waits for a processor cannot tell a lost SYN from its own delay.
    const rounds = [await playRound([BATCHES[0]!]), await playRound(BATCHES.slice(1))]
    return reportTrials({
      outcomes: rounds.flatMap(({ outcomes }) => outcomes),
      costs: rounds.flatMap(({ costs }) => costs),
      probesOf: origins.readProbes(),
      seconds: soakSeconds,
      intervalS,
      stallMs: Math.max(...rounds.map(({ stallMs }) => stallMs)),
      busyShare: Math.max(...rounds.map(({ busyShare }) => busyShare)),
    })
  } finally {
    lookups.close()
    await origins.stop()
  }
}

interface Round {
  readonly outcomes: readonly Outcome[]
  readonly costs: readonly Cost[]
  readonly stallMs: number
  readonly busyShare: number
}

const SETTLE_MS = 10_000
const POWERDNS = [
  { title: 'PowerDNS, defaults', intervalS: 5 },
  { title: 'PowerDNS, interval 1', intervalS: 1 },
]
const POWERDNS_5 = { title: 'PowerDNS, interval 2, `minimumFailures` 3', intervalS: 2, minimumFailures: 3 }
