import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { controlCall } from '../measure/control-call.ts'
import { median } from '../measure/statistics.ts'
import { processSeconds, residentMegabytes } from '../measure/threads.ts'
import { gdnsd } from '../peers/gdnsd.ts'
import { knot } from '../peers/knot.ts'
import type { Peer, RunningPeer } from '../peers/peer.ts'
import { type Extras, SMALL_ZONE, smallZone, windroseWith } from '../peers/windrose-large.ts'
import type { Goal } from '../report/section.ts'
import { WORLD } from '../world/world.ts'
import { type Bench, type Suite, withPeers } from './bench.ts'

const STARTS = 3
const RELOADS = 3
const MILLION = 1_000_000

/** Processor time and peak memory of a process until its first right answer. */
interface Cost {
  readonly seconds: number
  readonly megabytes: number
}

/** Measures starts and reloads with large zones and configurations. */
export const loading: Suite = async (bench) => {
  const rows: string[][] = []
  const goals: Goal[] = []
  const goal = (what: string, value: number, max: number, unit = ''): number => goals.push({ what, value, max, unit })
  const measure = async (what: string, peer: Peer, records = 2, starts = STARTS): Promise<Cost> => {
    const costs: Cost[] = []
    for (let i = 0; i < starts; i++)
      costs.push(await withRecords(bench, peer, records, async (server) => costOf(server)))
    const seconds = median(costs.map((cost) => cost.seconds))
    const megabytes = median(costs.map((cost) => cost.megabytes))
    rows.push([what, peer.name, seconds.toFixed(2), megabytes.toFixed(0)])
    bench.say(`loading: ${rows.at(-1)!.join(', ')}`)
    return { seconds, megabytes }
  }

  const plain = windroseWith({})
  const zones: { readonly empty: Cost; readonly full: Cost; readonly added: Cost }[] = []
  for (const peer of [plain, gdnsd, knot]) {
    const empty = await measure('an empty zone', peer)
    const full = await measure('1,000,000 records', peer, MILLION)
    zones.push({ empty, full, added: beyond(full, empty) })
  }
  // Ratios between servers count only what each uses beyond an empty zone.
  const ours = zones[0]!
  const ofGdnsd = zones[1]!.added
  const ofKnot = zones[2]!.added
  const faster = Math.min(ofGdnsd.seconds, ofKnot.seconds)
  goal('a million records: CPU, windrose / the faster peer', ours.added.seconds / faster, 2)
  goal('a million records: peak memory, windrose / Knot', ours.added.megabytes / ofKnot.megabytes, 1)

  bench.say('loading: reloads')
  const alone = await withRecords(bench, plain, 2, reloadCosts)
  const beside = await withRecords(bench, plain, MILLION, reloadCosts)
  rows.push(
    ['a reload that changes a zone of 100 records', plain.name, alone.changed.toFixed(2), ''],
    ['the same beside 1,000,000 records', plain.name, beside.changed.toFixed(2), ''],
    ['a reload that changes nothing, with 1,000,000 records', plain.name, beside.unchanged.toFixed(2), ''],
  )
  goal('a change of a small zone: CPU, beside a million records / alone', beside.changed / alone.changed, 1.5)
  goal('a million records: CPU of a reload that changes nothing / the start', beside.unchanged / ours.full.seconds, 0.1)

  const grow = (what: string, small: Cost, large: Cost): void => {
    goal(`ten times the ${what}: CPU`, large.seconds / small.seconds, 12)
    goal(`ten times the ${what}: peak memory`, large.megabytes / small.megabytes, 12)
  }
  grow('records', await measure('100,000 records', plain, MILLION / 10), ours.full)
  for (const { what, key, count, maxMegabytes } of LISTS) {
    const sized = (size: number): Promise<Cost> =>
      measure(`${size.toLocaleString('en')} ${what}`, windroseWith({ [key]: size }), 2, 1)
    const small = await sized(count / 10)
    const large = await sized(count)
    grow(what, small, large)
    if (maxMegabytes) goal(`${count.toLocaleString('en')} ${what}: peak memory`, large.megabytes, maxMegabytes, ' MB')
  }
  await measure('65,000 endpoints with two checks', windroseWith({ endpoints: 65_000 }), 2, 1)
  return {
    title: 'Starts and reloads',
    text: `Processor time and peak memory of the whole process until its first right answer, on one core. Zones have two A records
for each name; their figures are the median of ${STARTS} starts, those of reloads of ${RELOADS}. To compare servers,
subtract each one's figures for an empty zone.`,
    columns: ['what is loaded', 'server', 'CPU s', 'peak MB'],
    rows,
    goals,
  }
}

const LISTS: readonly { what: string; key: keyof Extras; count: number; maxMegabytes?: number }[] = [
  { what: 'services', key: 'services', count: 10_000, maxMegabytes: 350 },
  { what: 'included files', key: 'files', count: 10_000 },
  { what: 'networks in CSV', key: 'networks', count: 100_000, maxMegabytes: 250 },
  { what: 'networks in YAML', key: 'yamlNetworks', count: 100_000, maxMegabytes: 250 },
]

function withRecords<T>(
  bench: Bench,
  peer: Peer,
  records: number,
  use: (server: RunningPeer) => Promise<T>,
): Promise<T> {
  const world = { ...WORLD, names: records / 2, only: 'a#' } as const
  return withPeers(bench, [{ peer, world }], ([server]) => use(server!))
}

function costOf({ pid }: RunningPeer): Cost {
  return { seconds: processSeconds(pid), megabytes: residentMegabytes(pid).peak }
}

function beyond(cost: Cost, base: Cost): Cost {
  return { seconds: cost.seconds - base.seconds, megabytes: cost.megabytes - base.megabytes }
}

/** Seconds of CPU for a reload without a change, and for one after a change of the small zone. */
async function reloadCosts(server: RunningPeer): Promise<{ readonly unchanged: number; readonly changed: number }> {
  const reload = async (): Promise<number> => {
    await pause(REST_MS)
    const before = processSeconds(server.pid)
    await controlCall(server, 'POST', '/reload')
    return processSeconds(server.pid) - before
  }
  const unchanged: number[] = []
  const changed: number[] = []
  for (let i = 0; i < RELOADS; i++) unchanged.push(await reload())
  for (let i = 0; i < RELOADS; i++) {
    writeFileSync(join(server.folder, SMALL_ZONE), smallZone(i + 2))
    changed.push(await reload())
  }
  return { unchanged: median(unchanged), changed: median(changed) }
}

/** The compile thread of the reload before has collected its garbage or ended by then. */
const REST_MS = 1500
