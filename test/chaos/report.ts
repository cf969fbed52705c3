import type { Goal, Section } from '../../bench/src/report/section.ts'
import type { Outcome } from './clients.ts'
import type { Fault } from './faults.ts'
import { ALIKE_S, BOUND_S, type Played, type StepOutcome, type Trial } from './trial.ts'
import { CHECK } from './world.ts'

/** Describes a trial, such as `burnt: 3 sites, 2 stores, agents`. */
export function describeTrial({ kind: { sites, stores, agents }, steps }: Trial): string {
  return `${[...new Set(steps.map(({ fault }) => fault.name))].join(', ')}: ${sites} sites, ${stores} stores${agents ? ', agents' : ''}`
}

/** The goals of the project for these outcomes. */
export function goalsOf(trials: readonly Played[]): readonly Goal[] {
  return [...failoverGoals(trials.filter(isFailover)), ...sightGoals(trials)]
}

function isFailover({ trial }: Played): boolean {
  return trial.steps[0]?.fault.figure === undefined
}

function failoverGoals(trials: readonly Played[]): readonly Goal[] {
  const longest = (key: keyof Outcome, of = trials): number =>
    Math.max(0, ...of.flatMap(({ outcomes }) => outcomes.map((outcome) => outcome[key])))
  return [
    { what: 'last answer with a dead address', value: longest('lastDead'), max: BOUND_S, unit: ' s' },
    { what: 'all servers give the same answers after the fault', value: longest('healed'), max: ALIKE_S, unit: ' s' },
    {
      what: 'answers that sent clients away from a healthy site',
      value: longest('astray', trials.filter(hasThirdPlace)),
      max: 0,
      unit: '',
    },
  ]
}

/** A server that hears two other places must keep every healthy site, whatever happens to one of them. */
function hasThirdPlace({ trial: { kind } }: Played): boolean {
  return kind.sites > 2
}

/** The answers to clients; trials of the same kind are combined. */
export function sectionOf(all: readonly Played[]): Section {
  const trials = all.filter(isFailover)
  const groups = new Map<string, Outcome[]>()
  for (const { trial, outcomes } of trials) {
    const name = describeTrial(trial)
    groups.set(name, [...(groups.get(name) ?? []), ...outcomes])
  }
  const rows = [...groups].map(([name, outcomes]) => {
    const sum = (key: keyof Outcome): string => `${outcomes.reduce((all, outcome) => all + outcome[key], 0)}`
    const sorted = (key: keyof Outcome): number[] => outcomes.map((outcome) => outcome[key]).sort((a, b) => a - b)
    const dead = sorted('lastDead')
    const healed = sorted('healed')
    const middle = dead[dead.length >> 1] ?? 0
    const seconds = [middle, dead.at(-1) ?? 0, healed.at(-1) ?? 0].map((value) => value.toFixed(1))
    return [name, `${outcomes.length}`, sum('asked'), sum('lost'), ...seconds, sum('astray')]
  })
  return {
    title: 'Answers to clients',
    text: `Checks every ${CHECK.intervalS} s with a timeout of ${CHECK.timeoutS} s, fall ${CHECK.fall}. Clients ask each name server 20 times a second.
\`dead\`: from the loss of a site to the last answer with its address while another was well. \`healed\`: from the end of
the fault to the last answer that sent clients elsewhere. \`astray\`: answers that sent clients away from a site that was
well all the time.`,
    columns: ['fault', 'times', 'asked', 'lost', 'dead s, median', 'dead s, longest', 'healed s, longest', 'astray'],
    rows,
    goals: failoverGoals(trials),
  }
}

/** The outcomes of the faults that are there for a figure. */
function outcomesFor(trials: readonly Played[], isWanted: (fault: Fault) => boolean): readonly StepOutcome[] {
  return trials.flatMap(({ trial, outcomes }) => outcomes.filter((_, i) => isWanted(trial.steps[i]!.fault)))
}

/** Each goal with the number of faults that it was measured in. A goal without any is left out. */
function sightGoals(trials: readonly Played[]): readonly (Goal & { readonly times: number })[] {
  const of = (figure: Fault['figure']) => outcomesFor(trials, (fault) => fault.figure === figure)
  const none = (what: string, outcomes: readonly StepOutcome[], ...keys: (keyof StepOutcome)[]) => {
    const value = outcomes.flatMap((outcome) => keys.map((key) => outcome[key])).reduce((sum, count) => sum + count, 0)
    return { what, value, max: 0, unit: '', times: outcomes.length }
  }
  const repairs = outcomesFor(trials, ({ figure, drops }) => figure === undefined && drops !== undefined)
  const all = outcomesFor(trials, () => true)
  return [
    {
      what: 'from the last vote until an endpoint ranks behind confirmed ones, and status, log, metric and notice say why',
      value: Math.max(...of('unconfirmed').map(({ explained }) => explained)),
      max: BOUND_S,
      unit: ' s',
      times: of('unconfirmed').length,
    },
    none('answers that get worse, and pages, because a link or a site came back', repairs, 'worse', 'pagesAfterRepair'),
    none("answers that moved clients while only a server's own uplink was away", of('uplink'), 'astray'),
    none('answers that moved clients while a place had no resolver', of('resolver'), 'astray'),
    none('dead addresses answered after a restart or kill -9', of('restart'), 'dead'),
    none(`notices that are false or repeated, of ${none('', all, 'notices').value}`, all, 'wrongNotices'),
  ].filter(({ times }) => times > 0)
}

/** What servers answer and say when they cannot see, and when a fault is over. */
export function sightSectionOf(trials: readonly Played[]): Section {
  const goals = sightGoals(trials)
  return {
    title: 'Healthy means seen healthy',
    text: 'Every fault is repaired. `faults` is the number of faults that a figure was measured in.',
    columns: ['figure', 'faults', 'measured', 'at most'],
    rows: goals.map(({ what, times, value, max, unit }) => [
      what,
      `${times}`,
      `${Number(value.toFixed(1))}${unit}`,
      `${max}${unit}`,
    ]),
    goals,
  }
}
