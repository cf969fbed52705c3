import { hash } from 'node:crypto'
import * as z from 'zod'
import { goodFields } from '../../entries/foreign-data.ts'
import { OVERRIDE_TARGET } from '../read-instruction.ts'
import type { SetDigest } from './digest.ts'
import type { Footprint } from './footprint.ts'

/** The record by which one server follows an override through renames: the addresses that its targets covered, as footprints. */
export interface Trail {
  /** The number of renames that it has followed. A server prefers the trail of one that has seen more. */
  readonly renames: number
  readonly footprints: readonly Footprint[]
}

/**
 * Serializes trails for the state file and for other servers, by the ids of their overrides, the most important first. Most footprints have
 * the same digests of address sets, so each digest is written once, and footprints refer to it by position. A trail that no longer fits is
 * left out.
 *
 * The bookings of one target have equal trails. These repeats get the room that is left, and then only an entry in `sameAs`.
 */
export function writeTrails(all: ReadonlyMap<string, Trail>): object | undefined {
  const digests: SetDigest[] = []
  const place = (digest: SetDigest | undefined): number | undefined => {
    if (digest === undefined) return undefined
    if (!digests.includes(digest)) digests.push(digest)
    return digests.indexOf(digest)
  }
  const trails = new Map<string, object>()
  let octets = 0
  const write = (id: string, trail: Trail): boolean => {
    const count = digests.length
    const footprints = trail.footprints.map((footprint) => ({
      ...footprint,
      ...(footprint.known !== undefined && { known: place(footprint.known) }),
      ...(footprint.covered !== undefined && { covered: place(footprint.covered) }),
      ...(footprint.heirs !== undefined && { heirs: place(footprint.heirs) }),
    }))
    const written = { ...trail, footprints }
    const more = digests.slice(count).reduce(
      (sum, { length }) => sum + length,
      OCTETS.getOrInsertComputed(trail, () => id.length + JSON.stringify(written).length),
    )
    if (octets + more > NOTES_OCTETS) {
      digests.length = count
      return false
    }
    octets += more
    trails.set(id, written)
    return true
  }
  const originals = new Map<string, string>()
  const repeats = new Map<string, string>()
  for (const [id, trail] of all) {
    const original = originals.get(hashTrail(trail))
    if (original !== undefined) repeats.set(id, original)
    else if (write(id, trail)) originals.set(hashTrail(trail), id)
  }
  const sameAs = [...repeats].filter(([id]) => !write(id, all.get(id)!))
  if (trails.size === 0) return undefined
  return {
    trails: Object.fromEntries(trails),
    digests,
    ...(sameAs.length > 0 && { sameAs: Object.fromEntries(sameAs) }),
  }
}

function hashTrail(trail: Trail): string {
  return HASHES.getOrInsertComputed(trail, () => hash('sha256', JSON.stringify(trail)))
}

/** Parses what `writeTrails` has written, and leaves out invalid trails. */
export function readTrails(notes: unknown): ReadonlyMap<string, Trail> {
  if (typeof notes !== 'object' || notes === null) return new Map()
  if (!READ.has(notes)) {
    const { trails = {}, digests = [], sameAs = {} } = NOTES.safeParse(notes).data ?? {}
    const read = Object.entries(trails).map(([id, { renames, footprints }]): [string, Trail] => {
      const whole = footprints.map(({ known, covered, heirs, ...rest }) => ({
        ...rest,
        ...(known !== undefined && { known: digests[known] }),
        ...(covered !== undefined && { covered: digests[covered] }),
        ...(heirs !== undefined && { heirs: digests[heirs] }),
      }))
      return [id, { renames, footprints: whole }]
    })
    const all = new Map(read)
    for (const [id, original] of Object.entries(sameAs)) if (all.has(original)) all.set(id, all.get(original)!)
    READ.set(notes, all)
  }
  return READ.get(notes)!
}

const FOOTPRINT = z.object({
  target: OVERRIDE_TARGET,
  sample: z.array(z.string()),
  covered: z.int().optional(),
  known: z.int().optional(),
  heirs: z.int().optional(),
  others: z.array(z.string()).optional(),
  isCrowded: z.boolean().optional(),
  steered: z.string().optional(),
  othersSteered: z.array(z.string()).optional(),
  isOfSource: z.boolean().optional(),
  isLost: z.boolean().optional(),
})
const NOTES = z.object({
  trails: goodFields(z.object({ renames: z.int().min(0), footprints: z.array(FOOTPRINT).min(1) })),
  digests: z.array(z.string()),
  sameAs: goodFields(z.string()).optional(),
})

const READ = new WeakMap<object, ReadonlyMap<string, Trail>>()
const HASHES = new WeakMap<Trail, string>()
const OCTETS = new WeakMap<Trail, number>()
const NOTES_OCTETS = 256 * 1024
