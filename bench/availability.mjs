/**
 * What the history of availability costs with 1,000 services at three sites. The server's own code records one day, whose file is then
 * copied for all days that are kept. Exits with 1 if a figure misses its goal.
 */
import { copyFileSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const load = (file) => import(`@windrose/monitoring/availability/${file}`)
const { DayFiles, DAYS_KEPT } = await load('day-files')
const { AvailabilityDays } = await load('days')
const { ShareRecorder } = await load('share-recorder')
const { sumServices } = await load('sum-days')
const { DAY_MS, MINUTE_MS } = await load('tally')
const { realCompression } = await import('@windrose/server/host/real-host')
const { realMachine } = await import('@windrose/system')

const GOALS = { megabytes: 50, reportMs: 1000 }
const NAMES = new Set(Array.from({ length: 1000 }, (_, i) => `service-${i}`))
const DAY = Date.parse('2026-03-09')
const STEP_MS = 2000
const TIMED_MINUTES = 30

let seed = 1
function random() {
  seed = (seed * 48_271) % 2_147_483_647
  return seed / 2_147_483_647
}

/** The failed share of a site, which is drawn at most every 10 s. */
const SCENES = {
  'no failures': undefined,
  'constant noise of 2 %': () => random() * 0.04,
  'short failures all day': () => (random() < 0.02 ? random() : 0),
}

function drawShare(draw = () => 0) {
  const shares = ['fra', 'iad', 'sin'].map((site) => [site, draw()])
  const sites = new Map(shares.map(([site, own]) => [site, { own, caused: own / 3 }]))
  return { share: shares.reduce((sum, [, own]) => sum + own / 3, 0), lastResort: 0, isAnnounced: false, sites }
}

/** Of all threads, so compression and garbage collection count. */
function cpuMs() {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}

/** Returns the processor time for each minute. A scene with failures also has an incident of all services. */
async function recordDay(files, draw) {
  let now = DAY
  const upAt = DAY + DAY_MS / 2
  const times = { firstFailureAt: upAt - 10 * MINUTE_MS, upAt, cachesExpireAt: upAt }
  const hurt = [...NAMES].map((service) => ({ service }))
  const incidents = { all: draw ? [{ id: 'fra-20260309T115000Z', site: 'fra', services: hurt, ...times }] : [] }
  const around = { clock: { wallMs: () => now }, incidents, teamOf: (name) => `team-${name.at(-1)}` }
  const recorder = new ShareRecorder(new AvailabilityDays(files, console, realMachine.clock), around)
  const services = new Map()
  const step = (elapsedMs) => {
    const changed = now === DAY || (draw && now % 10_000 === 0) ? NAMES : new Set()
    for (const name of changed) services.set(name, drawShare(draw))
    now += elapsedMs
    return { elapsedMs, services, changed }
  }
  // Most of the day passes in long steps. Only its last minutes run as on a server, and are timed.
  while (now < DAY + DAY_MS - TIMED_MINUTES * MINUTE_MS) {
    recorder.step(step(2 * MINUTE_MS))
    if (now % (10 * MINUTE_MS) === 0) recorder.settle()
  }
  let spentMs = 0
  while (now < DAY + DAY_MS) {
    const next = step(STEP_MS)
    const before = cpuMs()
    recorder.step(next)
    if (now % MINUTE_MS === 30_000) await recorder.save()
    spentMs += cpuMs() - before
  }
  now += 10 * MINUTE_MS
  await recorder.save()
  return spentMs / TIMED_MINUTES
}

/** The processor time of a report with its JSON, and the most of it between two runs of a timer. */
async function report(files, days) {
  const before = cpuMs()
  let [last, stallMs] = [before, 0]
  const tick = () => {
    stallMs = Math.max(stallMs, cpuMs() - last)
    last = cpuMs()
  }
  const timer = setInterval(tick, 1)
  const question = {
    from: DAY - days * DAY_MS,
    to: DAY + DAY_MS,
    present: NAMES,
    isWanted: () => true,
    aliases: new Map(),
  }
  JSON.stringify(
    await sumServices(new AvailabilityDays(files, console, realMachine.clock), realMachine.clock, question),
  )
  clearInterval(timer)
  tick()
  return { ms: last - before, stallMs }
}

console.log(
  '| every service has | on disk | recording a minute | report of 30 days | its longest stall | report of a year |',
)
console.log('|---|---|---|---|---|---|')
for (const [scene, draw] of Object.entries(SCENES)) {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-availability-'))
  try {
    const files = new DayFiles({ ...realMachine, compression: realCompression }, folder)
    const minuteMs = await recordDay(files, draw)
    for (let i = 1; i < DAYS_KEPT; i++) copyFileSync(files.fileOf(DAY), files.fileOf(DAY - i * DAY_MS))
    const megabytes = (DAYS_KEPT * statSync(files.fileOf(DAY)).blocks * 512) / 1e6
    const [month, year] = [await report(files, 30), await report(files, 365)]
    const times = [minuteMs, month.ms, month.stallMs, year.ms].map((ms) => `${Math.round(ms)} ms`)
    console.log(`| ${scene} | ${megabytes.toFixed(1)} MB | ${times.join(' | ')} |`)
    if (megabytes > GOALS.megabytes || month.ms > GOALS.reportMs) process.exitCode = 1
  } finally {
    rmSync(folder, { recursive: true })
  }
}
console.log(`\nThe goals are ${GOALS.megabytes} MB, and ${GOALS.reportMs} ms for 30 days.`)
