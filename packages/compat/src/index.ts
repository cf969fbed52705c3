export { readEarlierOverrides, readEarlierVerdicts } from './state/earlier-files.ts'
export { type AuditEntry, earlierAcl, readEarlierStore } from './state/earlier-store.ts'
export { withOwnId } from './state/stored-overrides.ts'
