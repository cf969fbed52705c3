import type { PeerEntry } from '@windrose/store'
import { type ForeignFields, fieldsOf } from './fields-of.ts'
import { type LevelName, levelParts } from './levels.ts'
import { AGENT_PARTS } from './published-checks.ts'

const MIB = 1024 * 1024

/**
 * All parts that are published beside beats, each with its writers, size limit and reader. A reader takes what another process
 * or release wrote, and drops what is malformed; where it only gives the fields, the owner of the part checks their values.
 *
 * A new part is a new row. Releases that do not know it skip it.
 */
export const PARTS: { readonly [Name in PartName]: PartKind<PartBodies[Name]> } = {
  checks: { writers: 'servers', ...AGENT_PARTS.checks, read: fieldsOf },
  detail: { writers: 'all', maxOctets: 4 * MIB, read: fieldsOf },
  overrides: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  challenges: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  pushes: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  told: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  page: { writers: 'servers', maxOctets: 4096, read: fieldsOf },
  serials: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  traffic: { writers: 'servers', maxOctets: 8 * MIB, read: fieldsOf },
  revoked: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  rollouts: { writers: 'servers', maxOctets: 4 * MIB, read: fieldsOf },
  revisions: { writers: 'servers', maxOctets: 12 * MIB, read: fieldsOf },
  ...levelParts('lists', { writers: 'servers', maxOctets: 32 * MIB, read: readLevel }),
  ...levelParts('wants', { writers: 'servers', ...AGENT_PARTS.wantsa, read: readLevel }),
  ...levelParts('votes', { writers: 'all', maxOctets: 32 * MIB, read: readLevel }),
}

/** The parts that an agent writes. Its rules in Redis allow these and no others. */
export const WRITTEN_BY_AGENTS: readonly string[] = Object.entries(PARTS)
  .filter(([, { writers }]) => writers === 'all')
  .map(([name]) => name)

interface PartKind<Body> {
  /** `all`: agents too. */
  readonly writers: 'servers' | 'all'
  readonly maxOctets: number
  readonly read: (body: unknown) => Body
}

/** The lists of sources, the targets that only their endpoints have, and the results of these. */
type ListLevels = Readonly<Record<LevelName<'lists' | 'wants' | 'votes'>, readonly unknown[]>>

interface PartBodies extends ListLevels {
  /** The targets that the server wants to have probed. */
  readonly checks: ForeignFields
  /** Reasons, latencies and loads of targets. */
  readonly detail: ForeignFields
  readonly overrides: ForeignFields
  /** The records for ACME. */
  readonly challenges: ForeignFields
  /** The states that targets have pushed. */
  readonly pushes: ForeignFields
  /** The notices that were sent. */
  readonly told: ForeignFields
  /** Where people open the dashboard of the server. */
  readonly page: ForeignFields
  /** The serials of zones that have secondaries. */
  readonly serials: ForeignFields
  /** The statistics of the server's queries. */
  readonly traffic: ForeignFields
  /** Revoked tokens of the control API. */
  readonly revoked: ForeignFields
  /** The ledger of rollouts, and the revision that the server serves. */
  readonly rollouts: ForeignFields
  /** The revisions of the running rollout and of the last good one: gzip in base64, by hash. */
  readonly revisions: ForeignFields
}

export type PartName = keyof PartBodies

/** Reads a part of another process. A part that it has not published reads as an empty one. */
export function partOf<Name extends PartName>(received: PeerEntry | undefined, name: Name): PartBodies[Name] {
  return PARTS[name].read(received?.parts.get(name)?.body)
}

function readLevel(body: unknown): readonly unknown[] {
  return Array.isArray(body) ? body : []
}
