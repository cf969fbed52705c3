import type { LevelName } from './level-names.ts'
import { levelParts } from './level-names.ts'

const MIB = 1024 * 1024

/** The parts that an agent reads, which say what to probe. It reads them without zod, which it would load for this alone. */
export const AGENT_PARTS: Readonly<Record<'checks' | LevelName<'wants'>, { readonly maxOctets: number }>> = {
  checks: { maxOctets: 16 * MIB },
  ...levelParts('wants', { maxOctets: 32 * MIB }),
}

/** The names of all parts that are published beside beats. */
export type PartName =
  | 'checks'
  | 'detail'
  | 'overrides'
  | 'challenges'
  | 'pushes'
  | 'told'
  | 'firing'
  | 'incidents'
  | 'page'
  | 'serials'
  | 'receivers'
  | 'auxiliary'
  | 'traffic'
  | 'revoked'
  | 'resolved'
  | 'rollouts'
  | 'revisions'
  | 'horizon'
  | 'readings'
  | 'missed'
  | 'renewals'
  | 'moves'
  | 'days'
  | 'tokens'
  | LevelName<'lists' | 'wants' | 'votes'>

interface PartKind {
  /** Who writes it; `all` includes agents. */
  readonly writers: 'servers' | 'all'
  readonly maxOctets: number
}

/**
 * All parts that are published beside beats, each with its writers and its size limit. The owner of a part reads and checks its
 * bodies: see `SharedParts.share`. Agents have no features, so the parts of targets and votes, which they read or write,
 * are handled by `replication/` of the package fleet.
 *
 * A new part is a new row. Readers that do not know it skip it. A new form of a part needs a function in PART_UPGRADES.
 */
export const PARTS: Readonly<Record<PartName, PartKind>> = {
  // The targets that the server wants to have probed.
  checks: { writers: 'servers', ...AGENT_PARTS.checks },
  // Reasons, latencies and loads of targets.
  detail: { writers: 'all', maxOctets: 4 * MIB },
  overrides: { writers: 'servers', maxOctets: 4 * MIB },
  // The records for ACME.
  challenges: { writers: 'servers', maxOctets: 4 * MIB },
  // The states that targets have pushed.
  pushes: { writers: 'servers', maxOctets: 4 * MIB },
  // The notification log.
  told: { writers: 'servers', maxOctets: 4 * MIB },
  // The problems that the server still sees, so that no other one resolves their notifications.
  firing: { writers: 'servers', maxOctets: 4 * MIB },
  // Which records of incidents the server has, and some that another one lacks.
  incidents: { writers: 'servers', maxOctets: 12 * MIB },
  // Where people open the dashboard of the server, and where it answers queries.
  page: { writers: 'servers', maxOctets: 4096 },
  // The serials of zones that have secondaries.
  serials: { writers: 'servers', maxOctets: 4 * MIB },
  // Which receivers the server has, and why it cannot notify some of them.
  receivers: { writers: 'servers', maxOctets: MIB },
  // The server's results of targets that no endpoint has.
  auxiliary: { writers: 'servers', maxOctets: MIB },
  // The statistics of the server's queries.
  traffic: { writers: 'servers', maxOctets: 8 * MIB },
  // Revoked tokens of the control API.
  revoked: { writers: 'servers', maxOctets: 4 * MIB },
  // The ends of alerts.
  resolved: { writers: 'servers', maxOctets: 4 * MIB },
  // The ledger of rollouts, and the revision that the server serves.
  rollouts: { writers: 'servers', maxOctets: 4 * MIB },
  // The last good revision, and the one that runs or else the one before.
  revisions: { writers: 'servers', maxOctets: 12 * MIB },
  // Up to when the server has forgotten removals of lists.
  horizon: { writers: 'servers', maxOctets: MIB },
  // What the server reads in files of endpoints and SRV names.
  readings: { writers: 'servers', maxOctets: 32 * MIB },
  // The members that the server remembers, and the stores do not.
  missed: { writers: 'servers', maxOctets: MIB },
  // How often the commands of deploys have renewed their drains.
  renewals: { writers: 'servers', maxOctets: MIB },
  // The last move of each pool or machine that has half worked.
  moves: { writers: 'servers', maxOctets: 4 * MIB },
  // How much the server has of each day of availability, and some days that another one has requested.
  days: { writers: 'servers', maxOctets: 12 * MIB },
  // Which tokens of the control API the server accepts.
  tokens: { writers: 'servers', maxOctets: 4 * MIB },
  // The lists of sources, the targets that only their endpoints have, and the results of these.
  ...levelParts('lists', { writers: 'servers', maxOctets: 32 * MIB }),
  ...levelParts('wants', { writers: 'servers', ...AGENT_PARTS.wantsa }),
  ...levelParts('votes', { writers: 'all', maxOctets: 32 * MIB }),
}

/** The parts that an agent writes. Its rules in Redis allow these and no others. */
export const WRITTEN_BY_AGENTS: readonly string[] = Object.entries(PARTS)
  .filter(([, { writers }]) => writers === 'all')
  .map(([name]) => name)
