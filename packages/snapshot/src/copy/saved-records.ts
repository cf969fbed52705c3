import type { Configuration } from '@windrose/config'
import type { AddedEndpoint } from '@windrose/fleet'
import { mergeEndpoints } from '../merge-endpoints.ts'
import { type RunTimeRecords, runTimeRecordsOf } from './run-time-records.ts'

/** The records of a configuration with these endpoints of sources, without a running server. */
export function runTimeRecordsWith(configuration: Configuration, added: readonly AddedEndpoint[]): RunTimeRecords {
  return runTimeRecordsOf(mergeEndpoints(configuration, added, new Map()).configuration)
}
