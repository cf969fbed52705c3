import { median, ratios } from '../measure/statistics.ts'
import type { Goal } from '../report/section.ts'
import type { Suite } from '../suites/bench.ts'
import { applyAtOnce } from './apply-at-once.ts'
import { AFTER_MS, type Costs, measureChanges, SERVICES } from './change-cost.ts'
import { TEAMS } from './company.ts'

/** Teams apply at once, and then one of them makes small changes among many services. */
export const teams: Suite = async (bench) => {
  const [own, other] = (await measureChanges(bench)) as [Costs, Costs?]
  const rounds = await applyAtOnce(bench)
  const total = (key: 'failed' | 'missing'): number => rounds.reduce((sum, round) => sum + round[key], 0)
  const seconds = rounds.map((round) => round.seconds)
  const ratiosOf = (key: keyof Costs): readonly number[] => (other === undefined ? [] : ratios(own[key], other[key]))
  const cost = (figure: string, key: keyof Costs): string[] => [
    figure,
    median(own[key]).toFixed(2),
    other === undefined ? '' : median(other[key]).toFixed(2),
    other === undefined || key === 'idle' ? '' : formatSpread(ratiosOf(key), 2),
  ]
  const among = `among ${SERVICES.toLocaleString('en')} services`
  const goal = (what: string, value: number, max: number): Goal => ({ what, value, max, unit: '' })
  return {
    title: 'Changes of teams',
    text: `The servers share two cores, and each fleet has a Redis. Each service has the policy \`nearest\`, three sites and a TCP check. The figures are
medians of ${bench.rounds} rounds, with the range in brackets.

**At once.** ${TEAMS} teams with one service each send one request at the same moment, spread over three servers, and never retry. Each changes a
TXT record and the addresses of its service, which the servers must probe. Half of them use a check of their own. When all requests have
ended, each server is asked over DNS for each change.

**One change ${among}.** Each team has ${SERVICES / TEAMS} services, which share three addresses. One team gives one service new
addresses, or changes one TXT record. One server does the work of a rollout's first server.
CPU is that of all threads, from the request until ${AFTER_MS / 1000} s after the rollout is done. The idle work of the same time is subtracted.${other === undefined ? '' : OTHER_TEXT}`,
    columns: ['figure', 'windrose', 'the other version', 'ratio'],
    rows: [
      ['at once: requests', `${TEAMS * rounds.length}`],
      ['at once: conflicts and other failures', `${total('failed')}`],
      ['at once: changes that a server does not answer', `${total('missing')}`],
      ['at once: until the last is in force on all servers, s', formatSpread(seconds, 1)],
      cost('one service, CPU s', 'service'),
      cost('one TXT record, CPU s', 'record'),
      cost('one idle second, CPU s', 'idle'),
    ],
    goals: [
      goal(`${TEAMS} teams apply at once: conflicts and other failures`, total('failed'), 0),
      goal(`${TEAMS} teams apply at once: changes that are not in force`, total('missing'), 0),
      ...(other === undefined ? [] : (['service', 'record'] as const)).map((key) =>
        goal(`a team changes one ${key} ${among}: CPU against the other version`, median(ratiosOf(key)), 0.4),
      ),
    ],
  }
}

const OTHER_TEXT = `
The other version has the same services in one file, and takes the same change as a rollout without a plan. The versions take turns, and
ratios are those within a round.`

/** The median, with the range in brackets. */
export function formatSpread(values: readonly number[], digits: number): string {
  const [middle, min, max] = [median(values), Math.min(...values), Math.max(...values)].map((n) => n.toFixed(digits))
  return `${middle} (${min} to ${max})`
}
