import { existsSync, realpathSync } from 'node:fs'
import { dirname, resolve, sep } from 'node:path'
import type { Problem } from '@windrose/text'

/**
 * Removes the text of files outside the configuration's folder from problems: a user who may edit a zone must not be able to read
 * other files with `$INCLUDE /etc/shadow`. The position and the kind of each problem stay.
 */
export function hideForeignText(problems: readonly Problem[], configFile: string): readonly Problem[] {
  // If the configuration file is a link, its zones may be next to the link or next to its target.
  const folders = [realPath(dirname(resolve(configFile))), dirname(realPath(resolve(configFile)))]
  const known = new Map<string, boolean>()
  const isForeign = (file: string): boolean => {
    // Problems of the command line have a position, too, but no file.
    if (!existsSync(file)) return false
    const path = realPath(resolve(file))
    return !folders.some((folder) => path.startsWith(folder.endsWith(sep) ? folder : folder + sep))
  }
  return problems.map((problem) => {
    const { file } = problem.position
    const foreign = known.getOrInsertComputed(file, () => isForeign(file))
    if (!foreign) return problem
    const { severity, position, message } = problem
    const hint = `the text of files outside ${folders[0]} is not shown`
    return { severity, position, message: withoutText(message), hint }
  })
}

/** Removes quoted text, and every word that has more than letters: names, numbers, secrets. What was expected is our own text. */
function withoutText(message: string): string {
  const [found, ...expected] = message.replace(/["'].*["']/s, '"..."').split(/(?=: expected )/)
  const hidden = found!.replace(
    /RFC \d+(?: section [\d.]+)?|[^\s"]*[^\sa-zA-Z"(),.:;-][^\s"]*|[^\s".]+\.[^\s".]+\S*/g,
    (word) => (OWN_WORD.test(word) ? word : '...'),
  )
  return hidden + expected.join('')
}

const OWN_WORD = /^(?:IPv[46]|RFC .*|\$(?:TTL|ORIGIN|INCLUDE|GENERATE):?)$/

/** The path with links resolved; unchanged if the file does not exist. */
function realPath(path: string): string {
  try {
    return realpathSync(path)
  } catch {
    return path
  }
}
