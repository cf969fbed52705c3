/**
 * The features that watch the fleet and tell people: incidents, the alarm, the status, notifications and availability.
 *
 * Read `incidents/incidents.ts` first, and then `notifications/notifications.ts`. Each folder is a feature, and the file with its name starts it.
 */

export { startAlarm } from './alarm/alarm.ts'
export { startAvailability } from './availability/availability.ts'
export { startCertificates } from './certificates/certificates.ts'
export { watchTokens } from './credentials/compare-tokens.ts'
export { startCredentials } from './credentials/credentials.ts'
export { checkDelegation } from './delegation/check-delegation.ts'
export type { DelegatedZone } from './delegation/delegated-zone.ts'
export { startDelegation } from './delegation/delegation.ts'
export { addressesIn } from './delegation/find-parent.ts'
export { judgeChains, refuseBrokenChain } from './delegation/judge-chains.ts'
export { startGuarantees } from './guarantees/guarantees.ts'
export { warnOfGuarantees } from './guarantees/warn-of-guarantees.ts'
export { startHeartbeats } from './heartbeats/heartbeats.ts'
export type { Incident } from './incidents/incident.ts'
export { startIncidents } from './incidents/incidents.ts'
export { startLastingFaults } from './lasting-faults/lasting-faults.ts'
export { addressesOfHost, groupZones } from './name-servers/follow-name-servers.ts'
export { LostServers } from './name-servers/lost-servers.ts'
export { startNameServers } from './name-servers/name-servers.ts'
export { listOutsideServers } from './name-servers/outside-servers.ts'
export { startNotifications } from './notifications/notifications.ts'
export { dnsAddresses } from './status/dashboard-url.ts'
export { startStatus } from './status/status.ts'
export type { StatusSummary } from './status/summary.ts'
export { explainUnreliable, startUnreliable } from './unreliable/unreliable.ts'
