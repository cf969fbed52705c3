import { join } from 'node:path'
import { COMMAND } from '../peers/windrose.ts'
import type { Goal } from '../report/section.ts'
import type { Suite } from '../suites/bench.ts'
import { countEndpoints, Estate, type Size } from './estate.ts'
import { type Extras, type Figures, LONGEST_S, measureWatcher } from './measure-watcher.ts'
import { startHaproxy, startWindrose, type Watcher } from './watchers.ts'

/** What it costs to check thousands of endpoints, and how soon a large site is left. The programs take turns on the same nginx. */
export const largeSites: Suite = async (bench) => {
  const estate = new Estate(join(bench.folder, 'estate'), ORIGIN_CORE)
  const rows: string[][] = []
  let flaw: string | undefined
  const run = async (title: string, size: Size, start: (size: Size) => Watcher, extras?: Extras): Promise<Figures> => {
    const figures = await measureWatcher(start(size), estate, size, extras)
    rows.push([`${countEndpoints(size).toLocaleString('en')} ${size.scheme}`, title, ...printFigures(figures)])
    bench.say(rows.at(-1)!.join(' | '))
    flaw ??= flawOfWatcher(title, figures)
    return figures
  }
  const own = (size: Size): Watcher => startWindrose(bench, estate, size, COMMAND)
  const connecting = (size: Size): Watcher =>
    startWindrose(bench, estate, size, COMMAND, { edit: (check) => check.replace(/, keep_connection: \w+/, '') })
  const other = (size: Size): Watcher =>
    startWindrose(bench, estate, size, join(bench.against!, 'packages/cli/bin/windrose.js'))
  const haproxy = (size: Size): Promise<Figures> => {
    if (size.scheme === 'http') return run('HAProxy', size, () => startHaproxy(bench, estate, size))
    const seconds = Math.ceil(countEndpoints(size) / HANDSHAKES_PER_SECOND)
    return run(`HAProxy, every ${seconds} s`, size, () => startHaproxy(bench, estate, size, 1000 * seconds))
  }
  const https = (services: number): Size => ({ services, scheme: 'https' })
  const http: Size = { services: 100, scheme: 'http' }
  const goal = (what: string, value: number, max: number, unit = ''): Goal => ({ what, value, max, unit })
  const goals: Goal[] = []
  const compareCost = async (what: string, size: Size, { microseconds }: Figures, max: number): Promise<unknown> =>
    goals.push(goal(`CPU per probe, ${what} / HAProxy`, microseconds / (await haproxy(size)).microseconds, max))
  try {
    const small = await run('windrose', https(8), own)
    await compareCost('900 https endpoints', https(30), await run('windrose', https(30), own), 0.4)
    const large = await run('windrose', https(100), own, { goesOn: true })
    const read = await run('windrose, with readers', https(100), own, { hasReaders: true })
    await compareCost('3,000 https endpoints', https(100), large, 0.25)
    const before = bench.against === undefined ? undefined : await run('the other version', https(100), other)
    await compareCost(
      '3,000 http endpoints that connect each time',
      http,
      await run('windrose, without `keep_connection`', http, connecting),
      4,
    )
    const huge = await run('windrose', https(334), own)
    goals.push(
      goal('leaving a silent site, 1,000 endpoints / 80', large.silent / small.silent, 1.5),
      goal('leaving a closed site of 1,000 / a silent one of 80', large.closed / small.silent, 2),
      goal('leaving a silent site, 3,340 endpoints / 80', huge.silent / small.silent, 3),
      goal('skipped probes, 10,020 https endpoints', Math.max(0, 100 * (1 - huge.dueShare)), 1, ' %'),
      goal('leaving a silent site, with readers / without', read.silent / large.silent, 1.1),
    )
    if (before)
      goals.push(
        goal('peak memory, 3,000 https endpoints / the other version', large.peakMegabytes / before.peakMegabytes, 1.4),
      )
  } finally {
    await estate.stop()
  }
  const columns = [
    'endpoints',
    'program',
    'start s',
    '% of a core',
    'us a probe',
    '% of due probes',
    'silent s',
    'recovery s',
    'closed s',
    'peak MB',
  ]
  return { title: 'Checking thousands of endpoints', text: TEXT, columns, rows, goals, flaw }
}

/** A program that falls behind seems to pay more for each probe. */
export function flawOfWatcher(title: string, { dueShare }: Pick<Figures, 'dueShare'>): string | undefined {
  if (dueShare >= DUE_SHARE_MIN) return undefined
  return `nginx got only ${(100 * dueShare).toFixed(0)} % of the due probes from ${title}: use an idle or faster machine`
}

const DUE_SHARE_MIN = 0.95
const ORIGIN_CORE = '1'
/** About half of what one core can make. */
const HANDSHAKES_PER_SECOND = 100

const TEXT = `One server on one core has the check that \`init\` writes, and nginx on the other core stands for three equal sites. HAProxy has the
same timeout and \`fall\`, and verifies certificates too. This HAProxy connects for each probe. When it starts more handshakes than its
core can make, they time out, and each completed probe seems to cost more. So with https it gets a longer interval, and only its cost
is compared. Each row is one run.

\`start\` lasts until all endpoints are seen up. Then the first site goes \`silent\`, has its \`recovery\`, and is \`closed\`: it drops new
connections, and serves the old ones. These are mean times until a service moves, ${LONGEST_S} s at most. windrose leaves a pool when most
of it is down, and HAProxy when all is. A program that had left the healthy site has no time. The readers send the requests of ten
dashboards and of Prometheus.`

function printFigures({
  start,
  coreShare,
  microseconds,
  dueShare,
  silent,
  recovery,
  closed,
  peakMegabytes,
}: Figures): readonly string[] {
  const print = (digits: number) => (value: number) => (Number.isNaN(value) ? '-' : value.toFixed(digits))
  return [
    ...[start, 100 * coreShare, microseconds, 100 * dueShare].map(print(0)),
    ...[silent, recovery, closed].map(print(1)),
    print(0)(peakMegabytes),
  ]
}
