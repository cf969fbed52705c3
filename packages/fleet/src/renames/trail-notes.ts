import * as z from 'zod'
import { goodFields } from '../entries/foreign-data.ts'
import { TARGET } from '../instructions/read-instruction.ts'
import type { Digest } from './digest.ts'
import type { Footprint } from './footprint.ts'

/** Where one override stands at one server. */
export interface Trail {
  /** The number of renames that it has followed. A server prefers the trail of one that has seen more. */
  readonly renames: number
  readonly footprints: readonly Footprint[]
}

/**
 * The form in which a server saves and publishes trails, by the ids of their overrides. Most footprints have the same digests, so each
 * digest is written once, and they have its position. A trail that no longer fits is left out.
 */
export function writeTrails(all: readonly (readonly [string, Trail])[]): object | undefined {
  const digests: Digest[] = []
  const place = (digest: Digest | undefined): number | undefined => {
    if (digest === undefined) return undefined
    if (!digests.includes(digest)) digests.push(digest)
    return digests.indexOf(digest)
  }
  let octets = 0
  const trails = all.flatMap(([id, trail]) => {
    const count = digests.length
    const footprints = trail.footprints.map((one) => ({
      ...one,
      ...(one.known !== undefined && { known: place(one.known) }),
      ...(one.covered !== undefined && { covered: place(one.covered) }),
      ...(one.heirs !== undefined && { heirs: place(one.heirs) }),
    }))
    const written = { ...trail, footprints }
    if (!OCTETS.has(trail)) OCTETS.set(trail, id.length + JSON.stringify(written).length)
    const more = digests.slice(count).reduce((sum, { length }) => sum + length, OCTETS.get(trail)!)
    if (octets + more > NOTES_OCTETS) {
      digests.length = count
      return []
    }
    octets += more
    return [[id, written] as const]
  })
  return trails.length === 0 ? undefined : { trails: Object.fromEntries(trails), digests }
}

/** The valid trails in what `writeTrails` has written. */
export function readTrails(notes: unknown): ReadonlyMap<string, Trail> {
  if (typeof notes !== 'object' || notes === null) return new Map()
  if (!READ.has(notes)) {
    const { trails = {}, digests = [] } = NOTES.safeParse(notes).data ?? {}
    const read = Object.entries(trails).map(([id, { renames, footprints }]): [string, Trail] => {
      const whole = footprints.map(({ known, covered, heirs, ...rest }) => ({
        ...rest,
        ...(known !== undefined && { known: digests[known] }),
        ...(covered !== undefined && { covered: digests[covered] }),
        ...(heirs !== undefined && { heirs: digests[heirs] }),
      }))
      return [id, { renames, footprints: whole }]
    })
    READ.set(notes, new Map(read))
  }
  return READ.get(notes)!
}

const FOOTPRINT = z.object({
  target: TARGET,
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
})

const READ = new WeakMap<object, ReadonlyMap<string, Trail>>()
const OCTETS = new WeakMap<Trail, number>()
const NOTES_OCTETS = 256 * 1024
