/**
 * Turns the octets of a query into the octets of a response. No I/O, and no allocation for a static or cached answer.
 *
 * Read `respond.ts` first, then `walk.ts`, which follows a name to its answer. `static/` has the prepared responses,
 * `steered/` the cache of decisions, and `response/` writes a response from either.
 */

export { COUNTER_CELLS, Counter, TYPE_CELLS } from './counters.ts'
export { createSignatures, piecesOf, validity } from './dnssec/signature-table.ts'
export { keysFor } from './dnssec/signer.ts'
export {
  SIGNATURE_OCTETS_MAX,
  type Sign,
  type Signing,
  type SigningKey,
  VALID_SECONDS,
  type ZoneSigner,
} from './dnssec/signing.ts'
export { signaturesLength } from './dnssec/write-proof.ts'
export { dataViewOf, Exchange } from './exchange.ts'
export { type ComposedQuestion, composeQuestion, DryRun, type LikelyAnswer, type Steering } from './explain/dry-run.ts'
export { type ExplainedQuestion, type Explanation, explain } from './explain/explain.ts'
export type { ClientPick, ExplainedDecision, ExplainedHint, ExplainedName } from './explain/journal.ts'
export { respondTraced } from './explain/respond-traced.ts'
export { prefetch } from './prefetch.ts'
export { BATCH_MAX, type PacketBatch } from './prefetch-state.ts'
export { createGains, GainLimit } from './protection/gain-limit.ts'
export type { ProtectionMemory } from './protection/protection.ts'
export { type CheckTsig, isSameKey, type TsigKey } from './protection/tsig.ts'
export { findSiteKey, grantedHost, hostNameOf, keyRecords } from './records/key-records.ts'
export { templateOf } from './records/template-of.ts'
export { RELAYED, readQuery, respond, respondAfterException, SILENCE } from './respond.ts'
export { type Ambient, ambientFrom, type Relay, Runtime } from './runtime.ts'
export { type ResponseSettings, type SiteKey, UDP_PAYLOAD } from './settings.ts'
export { type AliasAddresses, poolAliasKey, type Snapshot, type UpdatedRrset, updatedRrsetKey } from './snapshot.ts'
export { composeBodies } from './static/compose-bodies.ts'
export { ACME_SERVICE, WHOAMI_SERVICE } from './steered/built-in-services.ts'
export { cellsByEndpoint, countLoadCells, countPools } from './steered/load-cells.ts'
export { decideFor } from './steered/steer.ts'
export { InfoCode } from './wire/extended-error.ts'
export { copyOctets } from './wire/slice.ts'
export { textRdata } from './wire/text-record.ts'
export type { ZoneCopy } from './zone-copy.ts'
