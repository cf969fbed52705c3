import { setTimeout as pause } from 'node:timers/promises'
import { median, ratios } from '../measure/statistics.ts'
import { processSeconds, residentMegabytes } from '../measure/threads.ts'
import { COMMAND, OTHER_VERSION } from '../peers/windrose.ts'
import type { Section } from '../report/section.ts'
import { type Bench, withPeers } from '../suites/bench.ts'
import { WORLD } from '../world/world.ts'
import { ALL_SETS, ONE_SET, REGIONS } from './company.ts'
import { askAll, nearestServices, type SiteSet } from './services.ts'

/** Compares the start of services that each have their own sites with that of as many services at the same sites. */
export function manySets(bench: Bench, services: number, starts = 5): Promise<Section> {
  const sets = ALL_SETS.slice(0, services)
  return compareStarts(bench, { title: `${services.toLocaleString('en')} services`, starts, max: 1.3 }, [
    { name: 'own sets', sets, command: COMMAND },
    { name: 'one set', sets: sets.map(() => ONE_SET), command: COMMAND },
  ])
}

/** Compares the start of one service at three sites with that of the build with the command `other`. */
export function smallServer(bench: Bench, other: string, starts = 9): Promise<Section> {
  return compareStarts(bench, { title: 'A small server', starts, max: 1.1 }, [
    { name: 'windrose', sets: [ONE_SET], command: COMMAND },
    { name: OTHER_VERSION, sets: [ONE_SET], command: other },
  ])
}

interface Setup {
  readonly name: string
  readonly sets: readonly SiteSet[]
  readonly command: string
}

const FIGURES = [
  { what: 'processor time', unit: 's', digits: 2, read: processSeconds },
  { what: 'peak memory', unit: 'MB', digits: 0, read: (pid: number): number => residentMegabytes(pid).peak },
] as const

async function compareStarts(
  bench: Bench,
  { title, starts, max }: { readonly title: string; readonly starts: number; readonly max: number },
  setups: readonly [Setup, Setup],
): Promise<Section> {
  const costs: number[][][] = [[], []]
  for (let i = 0; i < starts; i++) {
    for (const [which, setup] of setups.entries()) costs[which]!.push(await measureStart(bench, setup))
  }
  const figures = FIGURES.map((figure, i) => {
    const values = costs.map((own) => own.map((cost) => cost[i]!))
    return { ...figure, values, each: ratios(values[0]!, values[1]!) }
  })
  return {
    title,
    text: `Medians of ${starts} first starts on one core, in turn. The ratio is the median of the ratios within a turn, with their range.`,
    columns: ['figure', ...setups.map(({ name }) => name), 'ratio', 'range'],
    rows: figures.map(({ what, unit, digits, values, each }) => [
      `${what}, ${unit}`,
      ...values.map((own) => median(own).toFixed(digits)),
      median(each).toFixed(2),
      `${Math.min(...each).toFixed(2)} to ${Math.max(...each).toFixed(2)}`,
    ]),
    goals: figures.map(({ what, each }) => ({
      what: `${title.toLowerCase()}: ${what} of the start, ${setups[0].name} / ${setups[1].name}`,
      value: median(each),
      max,
      unit: '',
    })),
  }
}

const CLIENT = { address: Uint8Array.of(81, 2, 69, 0), length: 24 }
const SETTLE_MS = 1000

/** Work that a server puts off counts too: each service is asked once, and the figures are read a while later. */
function measureStart(bench: Bench, { sets, command }: Setup): Promise<number[]> {
  return withPeers(bench, [{ peer: nearestServices(REGIONS, sets, { command }), world: WORLD }], async ([server]) => {
    for (const service of sets.keys()) await askAll(server!, REGIONS, service, [CLIENT])
    await pause(SETTLE_MS)
    return FIGURES.map(({ read }) => read(server!.pid))
  })
}
