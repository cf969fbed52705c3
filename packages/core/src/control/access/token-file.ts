import { type KeptToken, readTokens } from '@windrose/config'
import {
  type Disk,
  decodeText,
  FileWatcher,
  isDiskHang,
  loadRegularFile,
  type Machine,
  type ReadProblem,
} from '@windrose/system'

/** What the file of `control.tokens` allows now. */
export interface TokenFile {
  readonly tokens: readonly KeptToken[]
  /** Undefined if the file could not be read. Then nobody knows which tokens were removed from it. */
  readonly text: string | undefined
  /** What is wrong with the file, and what follows from it. */
  readonly problem?: string
}

/** The tokens of a server without a token file. */
export const NO_TOKEN_FILE: TokenFile = { tokens: [], text: undefined }

/** What a file allows at the start of a server. */
export function readTokenFile(disk: Disk, file: string): TokenFile {
  return parseTokenFile(disk.readRegularFile(file, FILE_OCTETS_MAX), file, NO_TOKEN_FILE)
}

/**
 * Returns a function that gives what a file allows now. It reads the file only if that may have changed. While the disk hangs, the
 * last tokens stay: operators need them to drain.
 */
export function watchTokenFile(machine: Machine): (file: string, last: TokenFile) => Promise<TokenFile> {
  let watcher: FileWatcher | undefined
  return async (file, last) => {
    if (watcher?.path !== file) watcher = new FileWatcher(machine, file)
    let stillMs = 0
    try {
      const version = await watcher.poll()
      if (version === undefined && last.text !== undefined) return last
      stillMs = version?.stillMs ?? 0
    } catch {
      // Reading the file gives the reason.
    }
    if (stillMs < FILE_TIME_STEP_MS) watcher.reportAgain()
    const octets = await loadRegularFile(machine.disk, file, FILE_OCTETS_MAX)
    if (!isDiskHang(octets)) return parseTokenFile(octets, file, last)
    watcher.reportAgain()
    const problem = `cannot read the tokens in ${file}: ${(octets as ReadProblem).problem}; the last ones still work`
    return { tokens: last.tokens, text: undefined, problem }
  }
}

/** On some file systems, a second write within this time may leave the times of a file as they are. */
const FILE_TIME_STEP_MS = 2000

/**
 * A mistake in the file must neither lock everybody out nor keep a removed token alive: of the `last` tokens,
 * those stay whose hash is still in the text.
 */
function parseTokenFile(octets: Uint8Array | ReadProblem, file: string, last: TokenFile): TokenFile {
  // An editor that writes in place, or a full disk, leaves an empty file.
  if ('problem' in octets || octets.length === 0) {
    const why = 'problem' in octets ? octets.problem : 'it is empty'
    return { ...NO_TOKEN_FILE, problem: `cannot use the tokens in ${file}: ${why}; this server refuses all of them` }
  }
  const text = decodeText(octets)
  if (text === last.text) return last
  const tokens = readTokens(text)
  if (!('problem' in tokens)) return { tokens, text }
  const hashes = hashesIn(text)
  const problem = `cannot use the tokens in ${file}: ${tokens.problem}; only tokens that worked before and are still in it work`
  return { tokens: last.tokens.filter(({ sha256 }) => hashes.has(sha256)), text, problem }
}

/** The hashes in a text that may not be valid YAML. Those in comments do not count. */
export function hashesIn(text: string): ReadonlySet<string> {
  return new Set(text.replace(/(^|\s)#.*/gm, '').match(/[0-9a-f]{64}/g))
}

/** Some 30,000 tokens. */
const FILE_OCTETS_MAX = 4 * 1024 * 1024
