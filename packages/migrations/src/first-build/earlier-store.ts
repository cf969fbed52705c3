import type { Override } from '@windrose/overrides'
import type { Clearing, RedisVisit } from '@windrose/store'
import { earlierKeyBases } from './namespace.ts'
import { isStoredOverride, readJson, readStoredOverrides, type StoredOverrides, withOwnId } from './stored-overrides.ts'

/** An override that was made or removed. */
export interface AuditEntry {
  /** Epoch milliseconds. */
  readonly at: number
  readonly override: Override
  /** Set if an operator removed it. */
  readonly clearing?: Clearing
}

/** What release 8ff3baa left in Redis. `overrides` are those that no server has taken yet. */
export interface EarlierStore extends StoredOverrides {
  /** All overrides that it holds, taken or not. */
  readonly standing: readonly Override[]
  /** Newest first, without the clearings of overrides that were made again. */
  readonly audit: readonly AuditEntry[]
  /**
   * Notes in Redis that these overrides were taken. Their old keys never expire, so without this note a server with an empty disk
   * could bring back a drain after all who knew of its clearing are gone.
   */
  markTaken(): Promise<void>
}

/** Reads the keys `{PREFIX:NAMESPACE}:*`. Rejects if Redis is lost, or refuses to show keys that it has. */
export async function readEarlierStore(visit: RedisVisit, namespace: string): Promise<EarlierStore> {
  for (const base of earlierKeyBases(namespace)) {
    const found = await readBase(visit, base).catch(async (error: Error) => {
      // Today's ACL rules forbid the old keys, also where they never existed.
      if (!error.message.startsWith('NOPERM') || (await isListed(visit, base))) throw error
    })
    if (found !== undefined) return found
  }
  return { overrides: [], standing: [], problems: [], audit: [], markTaken: async () => undefined }
}

/** The ACL rules that let a server read what release 8ff3baa stored. */
export function earlierAcl(namespace: string): string {
  const keys = earlierKeyBases(namespace).map((base) => `~${base}:*`)
  return `${keys.join(' ')} +hgetall +xrevrange +smembers +sadd`
}

async function readBase({ call }: RedisVisit, base: string): Promise<EarlierStore | undefined> {
  const hash = (await call('hgetall', `${base}:overrides`)) as string[]
  const stream = (await call('xrevrange', `${base}:audit`, '+', '-', 'COUNT', AUDIT_ENTRIES)) as StreamEntry[]
  if (hash.length + stream.length === 0) return undefined
  const taken = new Set((await call('smembers', `${base}:migrated`)) as string[])
  const stored = readStoredOverrides(pairsOf(hash).values().map(readJson).toArray())
  const standing = new Set(stored.overrides.map(({ id }) => id))
  const overrides = stored.overrides.filter(({ id }) => !taken.has(id))
  return {
    overrides,
    standing: stored.overrides,
    problems: stored.problems,
    audit: endReplaced(stream.flatMap(readAuditEntry)).filter(
      ({ clearing }) => clearing === undefined || !standing.has(clearing.id),
    ),
    markTaken: async () => {
      if (overrides.length > 0) await call('sadd', `${base}:migrated`, ...overrides.map(({ id }) => id))
    },
  }
}

type StreamEntry = readonly [id: string, fields: readonly string[]]

function readAuditEntry([id, list]: StreamEntry): readonly AuditEntry[] {
  const fields = pairsOf(list)
  const override = readJson(fields.get('override') ?? '')
  const at = Number.parseInt(id, 10)
  const by = fields.get('by') ?? ''
  if (!isStoredOverride(override)) return []
  const isCleared = fields.get('action') === 'remove' && by !== BY_EXPIRY
  return [{ at, override, ...(isCleared && { clearing: { id: override.id, by, at } }) }]
}

/** An override that another one replaced under its id gets an id of its own, and counts as cleared by that one's author. */
function endReplaced(newestFirst: readonly AuditEntry[]): readonly AuditEntry[] {
  const successors = new Map<string, Override>()
  return newestFirst.map((entry) => {
    const next = successors.get(entry.override.id)
    successors.set(entry.override.id, entry.override)
    if (next === undefined || next.createdAt === entry.override.createdAt) return entry
    const override = withOwnId(entry.override)
    return { ...entry, override, clearing: { id: override.id, by: next.author, at: next.createdAt } }
  })
}

/** Redis sends keys and values in turn. */
function pairsOf(list: readonly string[]): ReadonlyMap<string, string> {
  return new Map(list.flatMap((key, i) => (i % 2 === 0 ? [[key, list[i + 1] ?? ''] as const] : [])))
}

/** SCAN also lists keys that the user may not read. */
async function isListed({ findKeys }: RedisVisit, base: string): Promise<boolean> {
  const keys = await findKeys(`${base}:*`)
  return keys.includes(`${base}:overrides`) || keys.includes(`${base}:audit`)
}

/** As many as were kept. */
const AUDIT_ENTRIES = '10000'
const BY_EXPIRY = 'its end'
