import { createHash } from 'node:crypto'
import { join } from 'node:path'
import type { Disk, FileDraft } from '@windrose/system'
import type { Geography } from './compiled.ts'

/*
 * The file of a configuration's client maps has a line of JSON, the words of the maps, and a SHA-256. That covers the
 * build and the geography's key too, so a file of another build or with other maps counts as damaged, and the format needs no version.
 */

/** The client maps of a configuration, with what the status shows of its databases. */
export type SavedMaps = Pick<Geography, 'maps' | 'specs' | 'databases'>

/** Where client maps are saved, and a name for the code and the included data that compile them. */
export interface MapFolder {
  readonly path: string
  readonly build: string
}

/** The limit for all files of the folder together. */
export const SAVED_MAPS_OCTETS_MAX: number = 128 * 1024 * 1024

/** The folder of the saved client maps. Each file in it is named by the `key` of a Geography. */
export function mapFolder(stateDir: string, build: string): MapFolder {
  return { path: join(stateDir, 'client-maps'), build }
}

/** Reads the saved client maps with this key. Undefined if the file is missing, unreadable or damaged. */
export function readSavedMaps(disk: Disk, { path, build }: MapFolder, key: string): SavedMaps | undefined {
  const file = disk.readRegularFile(join(path, key), SAVED_MAPS_OCTETS_MAX)
  if ('problem' in file) return undefined
  const body = file.subarray(0, -DIGEST_OCTETS)
  if (!beginHash(build, key).update(body).digest().equals(file.subarray(-DIGEST_OCTETS))) return undefined
  const start = body.indexOf(NEWLINE) + 1
  const { maps, lengths, ...rest } = JSON.parse(Buffer.from(body.subarray(0, start)).toString()) as Head
  const words = new Uint32Array(new SharedArrayBuffer(body.length - start))
  new Uint8Array(words.buffer).set(body.subarray(start))
  let end = 0
  const [world, surroundings, ...tables] = lengths.map((length) => {
    end += length
    return words.subarray(end - length, end)
  }) as [Uint32Array, Uint32Array, ...Uint32Array[]]
  return { ...rest, maps: maps.map((map, i) => ({ ...map, world, surroundings, classOf: tables[i]! })) }
}

interface Head extends Omit<SavedMaps, 'maps'> {
  readonly maps: readonly Pick<SavedMaps['maps'][number], 'key' | 'classes'>[]
  /** Of the arrays that follow, in words. */
  readonly lengths: readonly number[]
}

/** The size of the file, and a function that writes it in pieces, with other work of the thread in between. */
export function composeSavedMaps(
  { maps, specs, databases }: SavedMaps,
  build: string,
  key: string,
): { readonly octets: number; readonly write: (draft: FileDraft) => Promise<void> } {
  const arrays = [maps[0]!.world, maps[0]!.surroundings, ...maps.map(({ classOf }) => classOf)]
  const head: Head = {
    maps: maps.map(({ key, classes }) => ({ key, classes })),
    lengths: arrays.map(({ length }) => length),
    specs,
    databases,
  }
  const parts = [Buffer.from(`${JSON.stringify(head)}\n`), ...arrays].map(
    ({ buffer, byteOffset, byteLength }) => new Uint8Array(buffer, byteOffset, byteLength),
  )
  const write = async (draft: FileDraft): Promise<void> => {
    const hash = beginHash(build, key)
    for (const part of parts) {
      for (let at = 0; at < part.length; at += PIECE_OCTETS) {
        const piece = part.subarray(at, at + PIECE_OCTETS)
        hash.update(piece)
        await draft.writeFile(piece)
      }
    }
    await draft.writeFile(hash.digest())
  }
  return { octets: parts.reduce((sum, { length }) => sum + length, DIGEST_OCTETS), write }
}

function beginHash(build: string, key: string): ReturnType<typeof createHash> {
  return createHash('sha256').update(`${build}\n${key}\n`)
}

const DIGEST_OCTETS = 32
const NEWLINE = 0x0a
const PIECE_OCTETS: number = 512 * 1024
