import { basename } from 'node:path'
import { applyUpgrades, type Upgrade } from '@windrose/system'
import { matchGlob } from '@windrose/text'
import { findTextFiles, upgradeStoredText } from './earlier-keys.ts'
import { guessText, readWindows1252, withLineFeeds } from './guessed-text.ts'
import { escapeOddCharacters } from './odd-characters.ts'

/** The files of a configuration, by path. A path with a `*` stands for something else, such as the result of a pattern. */
type Files = ReadonlyMap<string, Uint8Array>

/** Format 1 is whatever 0.1.0 to 0.7.0 stored. Format 2 has only today's keys, and no text whose encoding must be guessed. */
const UPGRADES: readonly Upgrade<Files>[] = [withoutGuesses]

/** The format of the files in the revisions and configurations that this program stores. */
export const FILES_FORMAT: number = UPGRADES.length + 1

/**
 * The stored files of a configuration, as a user would write them today. The stored ones stay as they are, because they are known
 * by their hash. A server that does not know the format passes a revision on without it, so today's files must come through unchanged.
 */
export function upgradeFiles(files: Files, format = 1): Files {
  return applyUpgrades(UPGRADES, format, files)
}

function isYaml(path: string, text: string): boolean {
  return /\.(ya?ml|json)$/i.test(path) || /^[\s{-]{0,100}["']?\w+["']?:\s/m.test(text)
}

function withoutGuesses(files: Files): Files {
  const texts = new Map([...files].flatMap(([path, octets]) => (path.includes('*') ? [] : [[path, guessText(octets)]])))
  let textFiles: readonly string[] | undefined
  const isText = (path: string): boolean => {
    textFiles ??= [...texts].flatMap(([name, text]) => findTextFiles(text ?? readWindows1252(files.get(name)!)))
    return /\.(ya?ml|json|csv|tsv)$/i.test(path) || textFiles.some((name) => matchGlob(name, basename(path)))
  }
  const upgraded = new Map(files)
  for (const [path, guessed] of texts) {
    const octets = files.get(path)!
    let text = guessed ?? (isText(path) ? readWindows1252(octets) : undefined)
    // In a table or a list of names, U+FFFD can only have stood in a column that nothing reads.
    if (text?.includes('\ufffd') && isText(path))
      text = isYaml(path, text) ? escapeOddCharacters(text) : text.replaceAll('\ufffd', '?')
    upgraded.set(path, text === undefined ? withLineFeeds(octets) : Buffer.from(upgradeStoredText(text)))
  }
  return upgraded
}
