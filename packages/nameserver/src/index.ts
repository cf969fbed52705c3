export type { Answer } from './answer.ts'
export { ACME_SERVICE, WHOAMI_SERVICE } from './built-in-services.ts'
export { hasChallenges } from './challenge-records.ts'
export { composeBodies } from './compose-bodies.ts'
export { COUNTER_CELLS, Counter, TYPE_CELLS } from './counters.ts'
export {
  type AnswerSource,
  type ComposedQuestion,
  composeQuestion,
  DryRun,
  type LikelyAnswer,
  type Steering,
} from './dry-run.ts'
export { Exchange, viewOf } from './exchange.ts'
export { type ExplainedQuestion, type Explanation, explain } from './explain.ts'
export { createGains, type RateLimit } from './gain-limit.ts'
export type { GuardMemory } from './guard.ts'
export { Client, placeClient } from './identify-client.ts'
export { isServed } from './is-served.ts'
export type {
  ClientPick,
  ExplainedDecision,
  ExplainedHint,
  ExplainedKind,
  ExplainedName,
} from './journal.ts'
export { cellsByEndpoint, countLoadCells, countPools } from './load-cells.ts'
export { prefetch } from './prefetch.ts'
export { BATCH_MAX, type PacketBatch } from './prefetch-state.ts'
export { respond, SILENCE } from './respond.ts'
export { respondTraced } from './respond-traced.ts'
export { type Ambient, ambientFrom, Runtime } from './runtime.ts'
export { type Settings, UDP_PAYLOAD } from './settings.ts'
export { createSignatures, validity } from './signature-table.ts'
export { keysFor } from './signer.ts'
export type { Sign, Signing, SigningKey, ZoneSigner } from './signing.ts'
export { type AliasAddresses, poolAliasKey, type Snapshot } from './snapshot.ts'
export { decideFor } from './steer.ts'
export { textRdata } from './text-record.ts'
export type { CheckTsig, SignedQuery, TsigKey } from './tsig.ts'
export type { ZoneCopy } from './zone-copy.ts'
