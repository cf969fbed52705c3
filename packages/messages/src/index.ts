/**
 * The English that the command, the dashboard and notifications share. Each function makes a text from a body of the control API.
 *
 * Read `headline.ts` first: it is the first line of `windrose status`.
 */

export { availabilityWords, estimateWords, figuresWords, secondsWords } from './availability-words.ts'
export { clock, hourMinute, rangeWords } from './clock.ts'
export { connectedClientsIn, connectedClientsWords } from './connected-clients.ts'
export { nameCountry } from './countries.ts'
export { departuresOf } from './departures.ts'
export { drainedName, drainHeadline, findOverfilled } from './drain-headline.ts'
export { answersOf, explainHeadline, lastDecided, sitesOf, stateOf } from './explain-headline.ts'
export type { Headline } from './headline.ts'
export { statusHeadline, strandedBy } from './headline.ts'
export { errorsOf, movedShare, outagesOf, reroutedWords } from './incident-course.ts'
export type { SiteFacts } from './incident-extent.ts'
export {
  extentWords,
  isDown,
  isLost,
  presentExtent,
  stagesOf,
  stageWords,
  worstIncidentsFirst,
} from './incident-extent.ts'
export { incidentEnd, incidentText, largestMove, ongoingServices } from './incident-text.ts'
export { learntText, routeText, splitLinks } from './map-words.ts'
export { isClientCode, withCountry } from './read-client.ts'
export { reportSummary } from './report-summary.ts'
export type { ReportTable } from './report-tables.ts'
export { reportTables } from './report-tables.ts'
export {
  actionWords,
  countAlive,
  drainedWords,
  failingNotes,
  listLosses,
  nextLosses,
  passiveWords,
  repeatsIncident,
  resolvedWords,
  rolloutOutcome,
  shownCounts,
  shownNotes,
  shownVerdict,
  targetName,
  titlesOf,
  UNCONFIRMED,
} from './status-words.ts'
export { queryRate, trafficGaps, trafficWords, WEIGHT_HEADINGS, WEIGHT_NOTES, WEIGHT_WORDS } from './traffic-words.ts'
export { describeUnconfirmed } from './unconfirmed.ts'
