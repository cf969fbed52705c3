/**
 * The features that remember the last week: its events, and its queries.
 *
 * Read `history/history.ts` first. `traffic/` counts the queries, and computes which clients each site gets.
 */

export { listOverrideActions, startHistory, toSourceChangeBody } from './history/history.ts'
export type { TimeRange } from './history/history-files.ts'
export { utcDayOf } from './history/history-files.ts'
export { recallState } from './history/recall-state.ts'
export type { ConfigurationLine } from './history/recorder.ts'
export { History } from './history/recorder.ts'
export type { SourceLine } from './history/source-history.ts'
export { ClientShares, isComputed, recentQueries, servicesBySize } from './traffic/client-shares.ts'
export { startTraffic } from './traffic/traffic.ts'
export { TrafficMeter } from './traffic/traffic-meter.ts'
