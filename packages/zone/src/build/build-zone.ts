import { type FileRr, formatName, isWithin, type Name, Rtype, settleRrsets } from '@windrose/dns'
import type { Position, Problem } from '@windrose/text'
import { checkOccluded } from '../checks/occluded.ts'
import { type CheckedZone, findOcclusion } from '../checks/occlusion.ts'
import { checkApex, checkCnames, checkWildcards, findMisfit } from '../checks/placement.ts'
import { checkSigned } from '../checks/signed.ts'
import { checkSteered, siftSteered } from '../checks/steered.ts'
import { checkTargets } from '../checks/targets.ts'
import { sortProblems } from '../checks/zone-problem.ts'
import { APEX } from '../image/layout.ts'
import type { SteeredName, Zone } from '../zone.ts'
import { listHinted } from './hints.ts'
import { listImpliedChallenges } from './implied-challenges.ts'
import { NameTable } from './name-table.ts'
import { addChain } from './nsec-chain.ts'
import { RecordTable } from './record-table.ts'
import { writeImage } from './write-image.ts'
import { ZoneTree } from './zone-tree.ts'

/** What the configuration defines for a zone. */
export interface ZoneSource
  extends Pick<Zone, 'apex' | 'steered'>,
    Partial<Pick<Zone, 'isSigned' | 'children' | 'key'>> {
  /** Where the configuration defines the zone: the position of problems that do not belong to a record. */
  readonly position: Position
  /** With it, `build` gives each host an `_acme-challenge` name with these settings. They follow the others in `steered`. */
  readonly everyChallenge?: Omit<SteeredName, 'owner'> | undefined
}

/** The zone, if it has no errors, and all problems in the order of the files. */
export interface BuiltZone {
  readonly zone?: Zone
  readonly problems: readonly Problem[]
  /** The records that were given for a name. */
  readonly recordsAt: (owner: Name) => readonly FileRr[]
}

/** Takes the records of one zone, from a file or anywhere else, and keeps them in typed arrays until the zone is built. */
export class ZoneBuilder {
  readonly #source: ZoneSource
  readonly #names: NameTable
  readonly #table: RecordTable
  readonly #misfits: Problem[] = []

  /** A generous estimate of the number of records saves copying. */
  constructor(source: ZoneSource, expected = 0) {
    this.#source = source
    this.#names = new NameTable(source.apex, expected)
    this.#table = new RecordTable(expected)
  }

  /** Takes a record of class IN. Nothing of the object is kept. */
  add(record: FileRr): void {
    const misfit = findMisfit(this.#source.apex, record)
    if (misfit !== undefined) this.#misfits.push(misfit)
    else this.#table.add(this.#names.add(record.owner), record.rtype, record.ttl, record.rdata, record.position)
  }

  /**
   * Checks records and steered names against the RFCs and makes a zone of them, once. It lists all problems at once. With an
   * error there is no zone. With warnings there is one, without the records that a warning names as left out.
   */
  build(): BuiltZone {
    const { apex, position, isSigned = false, everyChallenge } = this.#source
    const { steered, problems: outside } = siftSteered(apex, this.#source.steered)
    const tree = this.#growTree(steered)
    const unsettled = settleTree(tree)
    const checked = findOcclusion(tree)
    const problems = sortProblems([
      ...unsettled,
      ...this.#misfits,
      ...outside,
      ...checkApex(tree, position),
      ...checkSigned(tree, isSigned),
      ...checkCnames(tree),
      ...checkWildcards(checked),
      ...checkSteered(checked),
      ...checkOccluded(checked),
      ...checkTargets(checked),
    ])
    const recordsAt = (owner: Name): readonly FileRr[] => {
      const node = isWithin(owner, apex) ? tree.names.find(owner) : -1
      return node < 0 ? [] : tree.recordsAt(node, () => true)
    }
    if (problems.some(({ severity }) => severity === 'error')) return { problems, recordsAt }
    if (everyChallenge === undefined) return { zone: this.#compile(checked), problems, recordsAt }
    const all = [...steered, ...listImpliedChallenges(checked).map((owner) => ({ ...everyChallenge, owner }))]
    return { zone: { ...this.#compile(findOcclusion(this.#growTree(all))), steered: all }, problems, recordsAt }
  }

  /** Makes a zone, once, of records and steered names that are known to pass the checks. Duplicates are dropped. */
  buildUnchecked(): Zone {
    const tree = this.#growTree(this.#source.steered)
    settleTree(tree)
    return this.#compile(findOcclusion(tree))
  }

  /** Ends the build in place of `build`, if records are missing. Returns only the warnings of duplicates and of different TTLs. */
  abandon(): readonly Problem[] {
    return settleTree(this.#growTree([]))
  }

  #compile(checked: CheckedZone): Zone {
    const { apex, steered, isSigned = false, children = [], key = formatName(apex) } = this.#source
    const { tree } = checked
    const records = tree.rows.length
    const soa = tree.recordsOfType(APEX, Rtype.SOA)[0]!
    const image = writeImage(checked, isSigned ? addChain(checked, soa) : undefined)
    const compiled = { image, records, soaPosition: soa.position, hinted: listHinted(tree) }
    return { apex, steered, isSigned, children, key, ...compiled }
  }

  #growTree(steered: readonly SteeredName[]): ZoneTree {
    const byNode = new Map<number, SteeredName[]>()
    for (const name of steered) {
      const node = this.#names.add(name.owner)
      if (byNode.get(node)?.push(name) === undefined) byNode.set(node, [name])
    }
    const children = new Set(this.#source.children?.map((child) => this.#names.add(child)))
    return new ZoneTree(this.#names, this.#table, byNode, children)
  }
}

/** Builds a zone from records that are at hand. */
export function buildZone(source: ZoneSource & { readonly records: Iterable<FileRr> }): BuiltZone {
  const builder = new ZoneBuilder(source)
  for (const record of source.records) builder.add(record)
  return builder.build()
}

/** Drops duplicate records, and gives all records of an RRset its lowest TTL. Returns the warnings of `settleRrsets`. */
function settleTree(tree: ZoneTree): Problem[] {
  const { table, rows } = tree
  const problems: Problem[] = []
  let hasDropped = false
  for (let first = 0, end = 0; first < rows.length; first = end) {
    end = tree.rrsetEnd(first)
    if (isSettled(tree, first, end)) continue
    const rrset = [...rows.subarray(first, end)]
    const records = rrset.map((row) => tree.record(row))
    const settled = settleRrsets(records)
    hasDropped ||= settled.records.length < records.length
    // Each record has a position object of its own.
    const ttls = new Map(settled.records.map(({ position, ttl }) => [position, ttl]))
    for (const [i, row] of rrset.entries()) {
      const ttl = ttls.get(records[i]!.position)
      if (ttl === undefined) table.drop(row)
      else table.setTtl(row, ttl)
    }
    for (const problem of settled.problems) problems.push(problem)
  }
  if (hasDropped || problems.length > 0) tree.sort()
  return problems
}

/**
 * Whether an RRset surely has one TTL and no duplicates. It is a quick test, without making objects: false means that the RRset needs the
 * full one.
 */
function isSettled({ table, rows }: ZoneTree, first: number, end: number): boolean {
  if (end - first > PAIRWISE_MAX) return false
  for (let position = first + 1; position < end; position++) {
    if (table.ttl(rows[position]!) !== table.ttl(rows[first]!)) return false
    for (let other = first; other < position; other++) {
      if (table.hasLikeRdata(rows[position]!, rows[other]!)) return false
    }
  }
  return true
}

/** The largest RRset whose records are compared each with each. */
const PAIRWISE_MAX = 32
