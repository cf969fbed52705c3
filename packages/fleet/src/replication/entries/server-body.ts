import { type LateCheck, LIMITED_CHECKS_MAX, type LimitedCheck } from '@windrose/agent'
import {
  COUNTED_MAX,
  type CountedProbes,
  EARLY_MAX,
  type EarlyScores,
  SAMPLED_MAX,
  type SampleCounts,
} from '@windrose/health'
import { printableText } from '@windrose/text'
import * as z from 'zod'
import { fieldsOf } from './fields-of.ts'
import { AMOUNT, goodFields, TIME } from './foreign-data.ts'
import type { PackedMarks } from './passive-marks.ts'

/** Queries a second of one server, as the mean of the last minute. */
export interface QueryRates {
  readonly answered: number
  /** Queries that the kernel dropped because a receive buffer was full, and responses that could not be sent; null if not known. */
  readonly lost: number | null
}

/** The checks that a process cannot run, and the reason for the first of them. */
export interface BlindChecks {
  readonly count: number
  readonly reason: string
}

/** A store whose ACL denies an agent a part that it writes. */
export interface StoreDenial {
  /** The URL without its password. */
  readonly store: string
  /** The agent's user there. */
  readonly user: string
}

/** The body of a server's heartbeat. An agent sends only the first fields, up to `behind`. */
export interface ServerBody {
  /** Whether the process was stopped on purpose, so that it is not reported as lost. */
  readonly left?: boolean
  /** Whether the process is cut off: no control server answers, and it does not vote. */
  readonly cut: boolean
  /** Its check results, packed, by the hash of the target list. */
  readonly words: Readonly<Record<string, string>>
  /** The passive targets among its "down". Absent if there are none. */
  readonly passive?: PackedMarks | undefined
  /** Whether some "down" of a server is from a timing on trial, so that it says nothing about twins. */
  readonly onTrial?: boolean | undefined
  /** Its failed counted probes. Absent while all its targets pass. */
  readonly counted?: CountedProbes | undefined
  /** What its quick samples have found, if anything. */
  readonly early?: EarlyScores | undefined
  /** The running counts of its targets in doubt, if there are any. */
  readonly sampled?: SampleCounts | undefined
  /** The version of windrose. */
  readonly version: string
  readonly commit?: string | undefined
  /** Only of agents: due probes that were skipped in the last hour. */
  readonly skipped?: number | undefined
  /** Only of agents, and absent if no store denies it anything. */
  readonly denied?: readonly StoreDenial[] | undefined
  /** Only of agents: certificates whose renewal is overdue, with the end that each states. */
  readonly expiring?:
    | readonly { readonly subject: string; readonly title: string; readonly endsAt: number }[]
    | undefined
  /** Its time of day in epoch milliseconds, rounded to CLOCK_STEP_MS. */
  readonly time?: number | undefined
  /** The checks that it cannot run, if there are any. */
  readonly blind?: BlindChecks | undefined
  readonly limited?: readonly LimitedCheck[] | undefined
  /** Whether all its paths to the outside lose packets. */
  readonly lossy?: boolean | undefined
  /** While its prober lacks processor time: the percentage of the time in which that could not run. */
  readonly starved?: number | undefined
  /** The check whose probes are furthest behind; absent if all are on time. */
  readonly behind?: LateCheck | undefined
  /** For how many milliseconds it has run without a pause or a cut. */
  readonly steady?: number
  readonly revision: string
  /** The hash of its configuration without comments. */
  readonly bareRevision?: string | undefined
  /** Set while it reloads its files, and if it has refused them. */
  readonly reload?: 'running' | 'refused' | undefined
  /** A digest of all verdicts that it steers by. Servers with the same revision and digest give the same answers. */
  readonly digest: string
  /** When the digest last changed, in epoch milliseconds. */
  readonly digestAt?: number | undefined
  /** The `SourceDigest`. */
  readonly sources?: string | undefined
  /** The time of its LivedClock, from which others compute the age of its pushes. */
  readonly lived: number
  /** The time of its monotonic clock: see `PeerUptimes`. */
  readonly uptime?: number | undefined
  readonly queries?: QueryRates | undefined
  /** The servers whose entries it reads: see `ServerTrust`. Absent without `health.keys`. */
  readonly trusts?: string | undefined
  /** The marks of `FleetZones`, which reads them before the entry is accepted. */
  readonly zones?: readonly string[]
  /** Its answer rates by site. */
  readonly load: Readonly<Record<string, SiteFlow>>
  /** The shares of clients that full sites keep and take, if this server decides on them. */
  readonly shares?: unknown
}

const PRINTABLE = z.string().transform((text) => printableText(text))
const TEXT = PRINTABLE.catch('')
const FLAG = z.boolean().catch(false)
/** A user name that needs no quoting. Operators paste the name of an agent's user into a shell, and into redis-cli. */
const PLAIN_USER = /^\w[\w.@-]{0,199}$/
const STORES_MAX = 100
/** The most certificates that an agent reports at a time. */
export const EXPIRING_MAX = 20
const FIGURE = AMOUNT.catch(0)
const OWNER = ifValid(z.string().regex(/^[\w.*-]{1,63}$/))

function ifValid<T>(schema: z.ZodType<T>): z.ZodType<T | undefined> {
  return schema.optional().catch(undefined)
}

const SERVER_BODY = z.object({
  left: FLAG,
  cut: FLAG,
  words: goodFields(z.string()),
  passive: ifValid(z.record(z.string(), z.string())),
  onTrial: ifValid(z.boolean()),
  counted: ifValid(
    z.object({
      failed: z.array(z.string()).max(COUNTED_MAX.failed),
      passed: z.array(z.string()).max(COUNTED_MAX.passed),
    }),
  ),
  early: ifValid(
    z.record(z.string(), z.number().min(0).max(100)).refine((all) => Object.keys(all).length <= EARLY_MAX),
  ),
  sampled: ifValid(
    z.record(z.string(), z.tuple([z.int().min(0), AMOUNT])).refine((all) => Object.keys(all).length <= SAMPLED_MAX),
  ),
  version: TEXT,
  commit: PRINTABLE.optional().catch(''),
  skipped: ifValid(AMOUNT),
  denied: ifValid(z.array(z.object({ store: TEXT, user: z.string().regex(PLAIN_USER).catch('USER') })).max(STORES_MAX)),
  expiring: ifValid(z.array(z.object({ subject: TEXT, title: TEXT, endsAt: TIME })).max(EXPIRING_MAX)),
  time: ifValid(TIME),
  blind: ifValid(z.object({ count: z.number().positive(), reason: TEXT })),
  lossy: ifValid(z.boolean()),
  starved: ifValid(z.number().min(0).max(100)),
  limited: ifValid(
    z
      .array(
        z.object({
          check: TEXT,
          owner: OWNER,
          address: TEXT,
          sign: z.enum(['requests', 'connections']),
          intervalMs: AMOUNT,
          usualIntervalMs: AMOUNT,
        }),
      )
      .max(LIMITED_CHECKS_MAX),
  ),
  behind: ifValid(
    z.object({
      check: TEXT,
      owner: OWNER,
      intervalMs: AMOUNT,
      realIntervalMs: AMOUNT,
      lacks: z.enum(['cpu', 'descriptors']).catch('cpu'),
    }),
  ),
  steady: FIGURE,
  revision: TEXT,
  bareRevision: ifValid(z.string().min(1)),
  reload: ifValid(z.enum(['running', 'refused'])),
  digest: TEXT,
  digestAt: ifValid(TIME.transform((time) => Math.max(0, time))),
  sources: ifValid(z.string()),
  lived: FIGURE,
  trusts: ifValid(z.string()),
  queries: ifValid(z.object({ answered: AMOUNT, lost: AMOUNT.nullable().catch(null) })),
  load: goodFields(
    z
      .object({ fixed: FIGURE, own: FIGURE, taken: FIGURE, gone: FIGURE })
      .catch({ fixed: 0, own: 0, taken: 0, gone: 0 }),
  ),
  shares: z.unknown().optional(),
})

/** Reads the body of another process. Missing fields and those of a wrong type become empty; unknown fields are dropped. */
export function readServerBody(body: unknown): ServerBody {
  return SERVER_BODY.parse(fieldsOf(body))
}

/** Answers a second that concern one site, summed over all servers. */
export interface SiteFlow {
  /** Answers of services that take no part in capacity. */
  readonly fixed: number
  /** Answers with this site to clients that prefer it. */
  readonly own: number
  /** Answers with this site to clients that prefer another one, which is full or down. */
  readonly taken: number
  /** Answers with another site to clients that prefer this one. */
  readonly gone: number
}
