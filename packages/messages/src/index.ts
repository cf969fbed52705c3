/**
 * The English that the command, the dashboard and notifications share. Each function makes a text from a body of the control API.
 *
 * Read `headline.ts` first: it is the first line of `windrose status`.
 */

export {
  formatAvailability,
  formatAvailabilityFigures,
  formatEstimateNote,
  formatTimeLost,
} from './availability-words.ts'
export { formatClock, formatClockRange, formatHourMinute } from './clock.ts'
export { connectedClientsIn, formatConnectedClients } from './connected-clients.ts'
export { findCountries, nameCountry } from './countries.ts'
export { departuresOf } from './departures.ts'
export { describeDetours } from './detours.ts'
export { drainedName, drainHeadline, findOverfilled } from './drain-headline.ts'
export {
  answersOf,
  decidedSiteState,
  decidedSites,
  decisionAt,
  explainHeadline,
  lastDecided,
} from './explain-headline.ts'
export type { Headline } from './headline.ts'
export { statusHeadline, strandedBy } from './headline.ts'
export { errorsOf, expiriesOf, formatRerouted, movedShare, outagesOf } from './incident-course.ts'
export type { SiteFacts } from './incident-extent.ts'
export {
  formatExtent,
  formatStage,
  isSiteDown,
  isSiteLostIn,
  presentExtent,
  stagesOf,
  worstIncidentsFirst,
} from './incident-extent.ts'
export { formatIncident, formatIncidentEnd, largestMove, ongoingServices } from './incident-text.ts'
export { formatLearntEntry, formatRoute, splitLinks } from './map-words.ts'
export { isClientCode, withCountry } from './read-client.ts'
export { reportSummary } from './report-summary.ts'
export type { ReportTable } from './report-tables.ts'
export { reportTables } from './report-tables.ts'
export {
  countAlive,
  failingNotes,
  formatAction,
  formatDrained,
  formatLosses,
  formatPassiveCount,
  formatResolved,
  hasErrors,
  nextLosses,
  repeatsIncident,
  rolloutOutcome,
  shownCounts,
  shownNotes,
  shownVerdict,
  targetName,
  titlesOf,
  UNCONFIRMED,
} from './status-words.ts'
export {
  formatQueryRate,
  formatTrafficSummary,
  trafficGaps,
  WEIGHT_HEADINGS,
  WEIGHT_NOTES,
  WEIGHT_WORDS,
} from './traffic-words.ts'
export { describeUnconfirmed } from './unconfirmed.ts'
