import type { Section } from '../report/section.ts'
import { INTERVAL_S, STEPS_A_DAY } from './day-demand.ts'
import { makeDayWorld } from './day-world.ts'
import { type DayReport, type LoadSource, playDay } from './play-day.ts'

const COUNTRIES = 200

/** The compared sources of load figures, by name. */
export const SOURCES: Readonly<Record<string, LoadSource>> = {
  off: { kind: 'off', lateS: 0, sessionS: 0 },
  counted: { kind: 'counted', lateS: 0, sessionS: 0 },
  reported: { kind: 'reported', lateS: 10, sessionS: 0 },
  'reported, two minutes late': { kind: 'reported', lateS: 120, sessionS: 0 },
  'sessions of ten minutes': { kind: 'reported', lateS: 10, sessionS: 600 },
}

/** Simulates a day of the world with and without capacity. */
export function daySection(say: (line: string) => void): Section {
  const world = makeDayWorld(COUNTRIES)
  const reports = Object.entries(SOURCES).map(([name, source]) => {
    say(`a day of ${name}`)
    return { name, report: playDay(world, source) }
  })
  const nearest = reports.find(({ name }) => name === 'off')!.report
  return {
    title: 'A day with full sites',
    text: `
${COUNTRIES} countries at their places, ${world.sites.length} sites, ${STEPS_A_DAY} steps of ${INTERVAL_S} s. Demand follows local time, with 3 % of
noise; it doubles in Europe for 45 minutes, and the largest site fails for 90 minutes at its evening peak. Demand is simulated, not
measured. Users keep an answer for a TTL of 30 s, and \`max_utilization\` is 80 %.

* \`load\` is how the load is known: from counted answers, or from what the sites report in units of their own, where a query costs a
  tenth more at one time of the day than at another. With \`off\`, only health moves clients.
* \`peak use\` is the highest load of a site, as a share of its capacity.
* \`min. over limit\` counts the minutes that sites spent more than 5 % above their limit while others had room.
* \`moved\` is the demand that changed its site during the day, as a multiple of the whole demand.
* \`turns\` is how often a country's share of a site changed direction by over 1 %, in its worst hour.

DNS moves only new sessions, so sessions that last ten minutes leave a full site as slowly as they end.`,
    columns: ['load', 'peak use', 'min. over limit', 'moved', 'largest step', 'turns', 'km', 'km more'],
    rows: reports.map(({ name, report }) => [name, ...cells(report, nearest)]),
    goals: reports
      .filter(({ name }) => name !== 'off')
      .flatMap(({ name, report }) => [
        { what: `${name}: largest step of a country`, value: round(report.largestStep * 100), max: 10, unit: ' %' },
        { what: `${name}: turns in the worst hour`, value: report.turnsAnHour, max: 20, unit: '' },
        ...(SOURCES[name]!.sessionS > 0
          ? []
          : [{ what: `${name}: minutes over target`, value: round(report.minutesOver), max: 16, unit: '' }]),
      ]),
  }
}

function round(value: number): number {
  return Math.round(value * 100) / 100
}

function cells(report: DayReport, nearest: DayReport): string[] {
  return [
    `${(report.peakUse * 100).toFixed(0)} %`,
    report.minutesOver.toFixed(0),
    `${report.moved.toFixed(2)} x`,
    `${(report.largestStep * 100).toFixed(1)} %`,
    String(report.turnsAnHour),
    report.kilometres.toFixed(0),
    `${((report.kilometres / nearest.kilometres - 1) * 100).toFixed(1)} %`,
  ]
}
