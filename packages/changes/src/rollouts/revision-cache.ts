import { hash } from 'node:crypto'
import { join } from 'node:path'
import { type RevisionFiles, readRevisionFiles } from '@windrose/config'
import type { Compression, Host } from '@windrose/core'
import type { DamageReporter } from '@windrose/system'

/** A revision, and the form in which it is stored and sent. */
export interface PackedRevision {
  readonly hash: string
  readonly revision: RevisionFiles
  readonly gzipped: Buffer
}

/** The size limit of a compressed revision. Two of these fit into the part that carries them. */
export const PACKED_OCTETS_MAX: number = 4 * 1024 * 1024
const UNPACKED_OCTETS_MAX = 64 * 1024 * 1024

function formatRevision({ files, filesFormat, teams }: RevisionFiles): string {
  return JSON.stringify({ files, filesFormat, teams }, (_, value) =>
    typeof value === 'object' ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value,
  )
}

const hashes = new WeakMap<RevisionFiles, string>()

/** The hash of a revision. It is the same for the same files, in any order. */
export function revisionHash(revision: RevisionFiles): string {
  return hashes.getOrInsertComputed(revision, () =>
    hash('sha256', formatRevision({ ...revision, filesFormat: undefined }), 'hex'),
  )
}

/** Compresses a revision, outside the main thread. */
export async function compressRevision({ gzip }: Compression, revision: RevisionFiles): Promise<PackedRevision> {
  return { hash: revisionHash(revision), revision, gzipped: await gzip(formatRevision(revision)) }
}

/** Decompresses a revision. Undefined unless the octets are a valid revision with this hash. */
export async function unpackRevision(
  { gunzip }: Compression,
  hash: string,
  gzipped: Buffer,
): Promise<PackedRevision | undefined> {
  try {
    const json = await gunzip(gzipped, UNPACKED_OCTETS_MAX)
    const revision = readRevisionFiles(JSON.parse(json.toString()))
    return 'problem' in revision || revisionHash(revision) !== hash ? undefined : { hash, revision, gzipped }
  } catch {
    return undefined
  }
}

/** The contents of the last few revisions, one file each. Those in use are in memory too, so a full disk stops no rollout. */
export class RevisionCache {
  readonly #host: Pick<Host, 'disk' | 'compression'>
  readonly #directory: string
  readonly #reportDamage: DamageReporter
  readonly #inUse = new Map<string, PackedRevision>()
  /** Hashes without a file. A server asks ten times a second for a revision that it lacks. */
  readonly #missing = new Set<string>()

  constructor(host: Pick<Host, 'disk' | 'compression'>, directory: string, reportDamage: DamageReporter) {
    this.#host = host
    this.#directory = directory
    this.#reportDamage = reportDamage
  }

  /** A revision that is in memory. */
  peek(hash: string): PackedRevision | undefined {
    return this.#inUse.get(hash)
  }

  /** A revision from memory or from the disk. */
  async get(hash: string): Promise<PackedRevision | undefined> {
    if (this.#inUse.has(hash) || this.#missing.has(hash)) return this.#inUse.get(hash)
    const { disk, compression } = this.#host
    const gzipped = await disk.read(this.#fileOf(hash)).catch(() => undefined)
    const packed = gzipped && (await unpackRevision(compression, hash, gzipped))
    if (packed !== undefined) this.#inUse.set(hash, packed)
    else if (gzipped === undefined) this.#missing.add(hash)
    else {
      this.#reportDamage(this.#fileOf(hash), 'it is not that revision')
      // The copy of another server takes its place.
      await disk.remove(this.#fileOf(hash)).catch(() => undefined)
    }
    return packed
  }

  /** Holds a revision in memory until `keep` lets it go. */
  add(packed: PackedRevision): void {
    this.#inUse.set(packed.hash, packed)
  }

  /** Leaves the revisions `onDisk` on the disk, and those `inUse` in memory too. Call it once at a time. */
  async keep(onDisk: ReadonlySet<string | null>, inUse: ReadonlySet<string | null>): Promise<void> {
    const { disk } = this.#host
    const held = [...this.#inUse.values()]
    this.#missing.clear()
    for (const { hash } of held) if (!inUse.has(hash)) this.#inUse.delete(hash)
    await disk.makePrivateFolder(this.#directory)
    const names = (await disk.list(this.#directory)).filter((name) => name.endsWith(SUFFIX))
    const saved = new Set(names.map((name) => name.slice(0, -SUFFIX.length)))
    for (const hash of saved) if (!onDisk.has(hash)) await disk.remove(this.#fileOf(hash))
    for (const { hash, gzipped } of held) {
      if (onDisk.has(hash) && !saved.has(hash)) await disk.replace(this.#fileOf(hash), gzipped, 0o600)
    }
  }

  #fileOf(hash: string): string {
    return join(this.#directory, `${hash}${SUFFIX}`)
  }
}

const SUFFIX = '.json.gz'
