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
    title: 'A day',
    text: `
${COUNTRIES} countries at their places, ${world.sites.length} sites, ${STEPS_A_DAY} steps of ${INTERVAL_S} s. Demand follows local time, with 3 % of
noise; it doubles in Europe for 45 minutes, and the largest site dies at the peak of its evening, for 90. Demand is drawn, not
measured. Users follow an answer for a TTL of 30 s. "Peak use" is of the capacity; sites are to be filled to 80 %. "Over target" counts
site-minutes more than 5 % above that while others had room. "Moved" is how many times over the whole demand changed its site in the
day; without capacity it is what health moves. "Turns" is how often a country's share of a site turned round by over 1 % in its worst
hour.

Loads are counted answers, or what sites report in units of their own, where a query costs a tenth more at one time of the day than at
another. DNS moves new sessions only: those that last ten minutes leave a full site as slowly as they end.`,
    columns: ['load', 'peak use', 'min. over target', 'moved', 'largest step', 'turns', 'km', 'km more'],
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
