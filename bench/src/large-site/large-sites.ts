import { join } from 'node:path'
import { COMMAND, commandIn, OTHER_VERSION, withoutKeptConnections } from '../peers/windrose.ts'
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
    rows.push([formatSize(size), title, ...formatFigures(figures)])
    bench.say(rows.at(-1)!.join(' | '))
    flaw ??= flawOfWatcher(title, figures)
    return figures
  }
  const windrose = (title: string, size: Size, extras?: Extras, command = COMMAND): Promise<Figures> => {
    const edit = size.scheme === 'http' ? withoutKeptConnections : String
    return run(title, size, () => startWindrose(bench, estate, size, command, { edit }), extras)
  }
  const haproxy = (size: Size): Promise<Figures> => {
    if (size.scheme === 'http') return run('HAProxy', size, () => startHaproxy(bench, estate, size))
    const seconds = Math.ceil(countEndpoints(size) / HANDSHAKES_PER_SECOND)
    return run(`HAProxy, every ${seconds} s`, size, () => startHaproxy(bench, estate, size, 1000 * seconds))
  }
  const goals: Goal[] = []
  try {
    for (const { size, extras, maxima } of bench.against === undefined ? [] : COMPARISONS) {
      const own = await windrose('windrose', size, extras)
      const other = await windrose(OTHER_VERSION, size, extras, commandIn(bench.against!))
      for (const [figure, what, max] of maxima)
        goals.push({
          what: `${what}, ${formatSize(size)} / the other version`,
          value: own[figure] / other[figure],
          max,
          unit: '',
        })
    }
    if (bench.against === undefined) {
      await windrose('windrose', https(8))
      await windrose('windrose', https(30))
      await haproxy(https(30))
      await windrose('windrose', https(100), { goesOn: true })
      await windrose('windrose, with readers', https(100), { hasReaders: true })
      await haproxy(https(100))
      await windrose('windrose, without `keep_connection`', HTTP)
      await haproxy(HTTP)
      await windrose('windrose', https(334))
    }
  } finally {
    await estate.stop()
  }
  const columns = [
    'endpoints',
    'program',
    'start s',
    'its CPU s',
    '% of a core',
    'us a probe',
    '% of due probes',
    'silent s',
    'recovery s',
    'closed s',
    'quiet MB',
    'peak MB',
  ]
  return { title: 'Checking thousands of endpoints', text: TEXT, columns, rows, goals, flaw }
}

const https = (services: number): Size => ({ services, scheme: 'https' })
const HTTP: Size = { services: 100, scheme: 'http' }

interface Comparison {
  readonly size: Size
  readonly extras?: Extras
  readonly maxima: readonly (readonly [figure: keyof Figures, what: string, max: number])[]
}

/** All that runs with `--against`. The goals are ratios to release 0.6.0. */
const COMPARISONS: readonly Comparison[] = [
  {
    size: https(100),
    extras: { goesOn: true },
    maxima: [
      ['peakMegabytes', 'peak memory with an outage', 0.75],
      ['startCpu', 'CPU until all endpoints are up', 0.85],
      ['microseconds', 'CPU per probe', 1.1],
    ],
  },
  {
    size: HTTP,
    maxima: [
      ['quietMegabytes', 'memory', 0.6],
      ['microseconds', 'CPU per probe', 1.1],
    ],
  },
]

function formatSize(size: Size): string {
  return `${countEndpoints(size).toLocaleString('en')} ${size.scheme}`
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
is compared. All programs have the default settings of OpenSSL. Each row is one run.

\`start\` lasts until all endpoints are seen up. Then the first site goes \`silent\`, has its \`recovery\`, and is \`closed\`: it drops new
connections, and serves the old ones. These are mean times until a service moves, ${LONGEST_S} s at most. windrose leaves a pool when most
of it is down, and HAProxy when all is. A program that had left the healthy site has no time. The readers send the requests of ten
dashboards and of Prometheus.`

function formatFigures({
  start,
  startCpu,
  coreShare,
  microseconds,
  dueShare,
  silent,
  recovery,
  closed,
  quietMegabytes,
  peakMegabytes,
}: Figures): readonly string[] {
  const format = (digits: number) => (value: number) => (Number.isNaN(value) ? '-' : value.toFixed(digits))
  return [
    format(0)(start),
    format(1)(startCpu),
    ...[100 * coreShare, microseconds, 100 * dueShare].map(format(0)),
    ...[silent, recovery, closed].map(format(1)),
    ...[quietMegabytes, peakMegabytes].map(format(0)),
  ]
}
