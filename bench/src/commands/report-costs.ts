import type { Goal, Section } from '../report/section.ts'
import type { Played } from './play-shape.ts'
import { NOT_TIMED } from './steps.ts'
import type { Cost } from './time-step.ts'

/** The highest ratio to the version of `--against`. */
const AGAINST_MAX = 1.1
const GROWTH_MAX = 10
/** The background work of a server varies by this much for each request, so a smaller cost counts as this. */
const NOISE_S = 0.005

/** The table of all steps and shapes. Steps and goals begin with the one that is furthest from its goal. */
export function reportCosts(played: ReadonlyMap<string, Played>): Section {
  const shapes = [...played.keys()]
  const costsOf = (shape: string, step: string): readonly Cost[] => played.get(shape)?.costs.get(step) ?? []
  const steps = [...new Set([...played.values()].flatMap(({ costs }) => [...costs.keys()]))].map((step) => {
    const againstOther = shapes.flatMap((shape) =>
      goalOf(`${step}: ${shape}, against the other version`, costsOf(shape, step), AGAINST_MAX),
    )
    const growth = [costsOf('large', step)[0], costsOf('usual', step)[0]]
    const goals = [...againstOther, ...goalOf(`${step}: large against usual`, growth, GROWTH_MAX)]
    return { step, goals, gap: Math.max(0, ...goals.map(gapOf)) }
  })
  steps.sort((a, b) => b.gap - a.gap)
  const delays = [...played].map(([shape, { failoverDelayS: value }]) => {
    return { what: `failover delay during reloads: ${shape}`, value, max: 1, unit: ' s' }
  })
  const failed = steps.flatMap(({ step }) =>
    shapes.filter((shape) => costsOf(shape, step)[0]?.failure !== undefined).map((shape) => `${step} (${shape})`),
  )
  // The table has all ratios, so only a missed goal is listed again.
  const listed = steps.flatMap(({ goals }) => goals).filter((goal) => gapOf(goal) > 1)
  return {
    title: 'Every command and route',
    text: [TEXT, ...Object.entries(NOT_TIMED).map(([why, names]) => `* ${why}: \`${names.join('`, `')}\`.`)].join('\n'),
    columns: ['command or route', ...shapes],
    rows: [
      ...steps.map(({ step }) => [step, ...shapes.map((shape) => formatCell(costsOf(shape, step)))]),
      ['failover delay during reloads, s', ...delays.map(({ value }) => value.toFixed(1))],
    ],
    goals: [...listed, ...delays].sort((a, b) => gapOf(b) - gapOf(a)),
    flaw: failed.length === 0 ? undefined : `these steps failed, for the reasons printed above: ${failed.join(', ')}`,
  }
}

function gapOf({ value, max }: Goal): number {
  return value / max
}

function ratioOf(own: Cost, other: Cost): number {
  return Math.max(own.seconds, NOISE_S) / Math.max(other.seconds, NOISE_S)
}

function goalOf(what: string, [own, other]: readonly (Cost | undefined)[], max: number): Goal[] {
  return own && other ? [{ what, value: ratioOf(own, other), max, unit: ' times' }] : []
}

function formatCell([own, other]: readonly Cost[]): string {
  if (own === undefined) return ''
  const seconds = own.seconds.toFixed(own.seconds < 0.1 ? 3 : 2)
  return other === undefined ? seconds : `${seconds} (${other.failure ? '< ' : ''}${ratioOf(own, other).toFixed(2)})`
}

const TEXT = `Processor seconds of the command and of the asked server together. The first row is the furthest from its goal. With
\`--against\`, the ratio to that version is in parentheses; \`<\` means that it gave up. These commands have no row:
`
