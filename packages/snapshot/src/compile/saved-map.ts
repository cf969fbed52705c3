import { createHash } from 'node:crypto'
import { join } from 'node:path'
import type { ClientMap } from '@windrose/steering'
import type { Disk, Draft } from '@windrose/system'
import type { DatabaseSummary } from './compiled.ts'

/*
 * The file of a client map has a line of JSON, the words of the trie, and a SHA-256. That covers the build and the map's key too, so
 * a file of another build or another map counts as damaged, and the format needs no version.
 */

/** A client map, with what the status shows of its databases. */
export interface SavedMap {
  readonly map: ClientMap
  readonly databases: readonly DatabaseSummary[]
}

/** Where client maps are saved, and a name for the code and the included data that compile them. */
export interface MapFolder {
  readonly path: string
  readonly build: string
}

/** The limit for all files of the folder together. */
export const SAVED_MAPS_OCTETS_MAX: number = 128 * 1024 * 1024

/** Each file in this folder is named by one of the `keys` of a Geography. */
export function mapFolder(stateDir: string, build: string): MapFolder {
  return { path: join(stateDir, 'client-maps'), build }
}

/** Undefined if the file is missing, unreadable or damaged. */
export function readSavedMap(disk: Disk, { path, build }: MapFolder, key: string): SavedMap | undefined {
  const file = disk.readRegularFile(join(path, key), SAVED_MAPS_OCTETS_MAX)
  if ('problem' in file) return undefined
  const body = file.subarray(0, -DIGEST_OCTETS)
  if (!beginHash(build, key).update(body).digest().equals(file.subarray(-DIGEST_OCTETS))) return undefined
  const start = body.indexOf(NEWLINE) + 1
  const { classes, databases } = JSON.parse(Buffer.from(body.subarray(0, start)).toString())
  const words = new SharedArrayBuffer(body.length - start)
  new Uint8Array(words).set(body.subarray(start))
  return { map: { trie: new Uint32Array(words), classes }, databases }
}

/** The size of a map's file, and a function that writes it in pieces, with other work of the thread in between. */
export function composeSavedMap(
  { map: { trie, classes }, databases }: SavedMap,
  build: string,
  key: string,
): { readonly octets: number; readonly write: (draft: Draft) => Promise<void> } {
  const head = Buffer.from(`${JSON.stringify({ classes, databases })}\n`)
  const write = async (draft: Draft): Promise<void> => {
    const hash = beginHash(build, key)
    for (const part of [head, new Uint8Array(trie.buffer, trie.byteOffset, trie.byteLength)]) {
      for (let at = 0; at < part.length; at += PIECE_OCTETS) {
        const piece = part.subarray(at, at + PIECE_OCTETS)
        hash.update(piece)
        await draft.writeFile(piece)
      }
    }
    await draft.writeFile(hash.digest())
  }
  return { octets: head.length + trie.byteLength + DIGEST_OCTETS, write }
}

function beginHash(build: string, key: string): ReturnType<typeof createHash> {
  return createHash('sha256').update(`${build}\n${key}\n`)
}

const DIGEST_OCTETS = 32
const NEWLINE = 0x0a
const PIECE_OCTETS: number = 512 * 1024
