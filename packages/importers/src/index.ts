/**
 * Reads the configurations of gdnsd, PowerDNS, Route 53 and octoDNS, and writes one for windrose with a list of what differs.
 *
 * Read `import.ts` first. Each program has a folder, whose reader fills a `Draft` (`draft.ts`).
 */

export { findingSubject, groupFindings, type ImportFinding, isLoss } from './finding.ts'
export type { ImportResult } from './finish-draft.ts'
export { importFrom } from './import.ts'
export { readInput } from './input-files.ts'
export { findProviderService } from './providers/provider-services.ts'
export { type ExportedRecord, readExport } from './providers/read-export.ts'
