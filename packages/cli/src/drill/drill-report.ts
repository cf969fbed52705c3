import type { DrillBody, DrillMadeBody } from '@windrose/api'

/** The result of `windrose drill`; `--json` prints it. Times are in seconds from the start, and null if it was not seen. */
export interface DrillReport extends DrillMadeBody {
  readonly site: string
  /** `possible`: a dry run that found no reason to refuse. */
  readonly outcome: 'refused' | 'possible' | 'completed' | 'ended early'
  readonly end: DrillBody['end']
  /** When every server had the drain. */
  readonly inForceSeconds: number | null
  /** From when on no server was seen to answer with the site. */
  readonly answersStoppedSeconds: number | null
  /** When the last cached answer expired. */
  readonly trafficLeftSeconds: number | null
  /** From when on the load that the site reports stayed at a tenth of its first value or less. */
  readonly loadLeftSeconds: number | null
  readonly observed: readonly ObservedSite[]
}

interface ObservedSite {
  readonly site: string
  readonly isReported: boolean
  readonly peakLoad: number | null
  readonly lastLoad: number | null
  readonly lastAnswers: number | null
}

/** The report before anything was observed. */
export function beginReport(site: string, made: DrillMadeBody): DrillReport {
  const times = { inForceSeconds: null, answersStoppedSeconds: null, trafficLeftSeconds: null, loadLeftSeconds: null }
  return {
    site,
    outcome: made.refusals.length > 0 ? 'refused' : 'possible',
    ...made,
    end: null,
    ...times,
    observed: [],
  }
}

/** Adds one observation of the drill. */
export function observeDrill(report: DrillReport, { now, end, servers, sites }: DrillBody): DrillReport {
  // The loads after the end are no longer those of the drill.
  if (end !== null) return { ...report, end, outcome: end.clearedBy === null ? 'completed' : 'ended early' }
  const { site, override, predicted } = report
  const seconds = Math.round((Date.parse(now) - Date.parse(override!.startsAt)) / 100) / 10
  const since = (holds: boolean, known: number | null): number | null => (holds ? (known ?? seconds) : null)
  const own = sites.find((entry) => entry.site === site)
  const inForceSeconds = since(servers.missing.length === 0, report.inForceSeconds)
  const answers = own?.answers ?? null
  const answersStoppedSeconds = since(answers !== null && answers < NO_ANSWERS, report.answersStoppedSeconds)
  const stopped = answers === null ? inForceSeconds : answersStoppedSeconds
  const expiry = stopped === null ? Number.POSITIVE_INFINITY : Math.round((stopped + predicted.ttlSeconds) * 10) / 10
  const before = predicted.loads.find((entry) => entry.site === site)?.before ?? 0
  const isUnloaded = own?.isReported === true && own.load !== null && before > 0 && own.load <= before / 10
  const observed = sites.map(({ site: name, isReported, load, answers: lastAnswers }) => {
    const peak = report.observed.find((entry) => entry.site === name)?.peakLoad ?? null
    return {
      site: name,
      isReported,
      peakLoad: load === null ? peak : Math.max(load, peak ?? 0),
      lastLoad: load,
      lastAnswers,
    }
  })
  return {
    ...report,
    servers,
    inForceSeconds,
    answersStoppedSeconds,
    trafficLeftSeconds: expiry <= seconds ? expiry : null,
    loadLeftSeconds: since(isUnloaded, report.loadLeftSeconds),
    observed,
  }
}

/** Answers per second below which a sum of rates is only a rounding error. */
const NO_ANSWERS = 1e-6
