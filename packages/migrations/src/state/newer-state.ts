import { join } from 'node:path'
import type { Disk } from '@windrose/system'
import { FILES_FORMAT } from '../configuration/upgrades.ts'
import { openStateFile, stateFormatOf } from './upgrades.ts'

/** The state files that a newer program has written. */
export interface NewerState {
  /** Why the program must not start: it would take such a file for empty, or overwrite it. */
  readonly refusal?: string
  /** Names the files that it passes over, because it still has its own from before them. */
  readonly warning?: string
}

/** Looks through a state directory. One that cannot be read has nothing newer. Never throws. */
export async function findNewerState(disk: Disk, stateDir: string): Promise<NewerState> {
  const refuse = (name: string, format: number, known: number): NewerState => {
    const what = `${join(stateDir, name)} has format ${format}, and this version reads only up to format ${known}`
    return { refusal: `${what}: run the newer version of windrose, or restore a backup of the state directory` }
  }
  const names = (await disk.list(stateDir).catch(() => [])).filter((name) => SUFFIX.test(name)).sort()
  const passedOver: string[] = []
  for (const name of names) {
    const known = stateFormatOf(firstNameOf(name))
    if (formatInName(name) > known) {
      const hasOwn = names.some((other) => firstNameOf(other) === firstNameOf(name) && formatInName(other) <= known)
      if (!hasOwn) return refuse(name, formatInName(name), known)
      passedOver.push(name)
      continue
    }
    const head = await disk.read(join(stateDir, name)).then((octets) => octets.toString('latin1', 0, 100), String)
    const format = Number(/^(?:[0-9a-f]{64}\n)?\{"format":(\d+)/.exec(head)?.[1] ?? 1)
    if (format > known) return refuse(name, format, known)
    const read = WITH_REVISION.includes(name) ? openStateFile(disk, stateDir, name).read() : undefined
    const filesFormat = read !== undefined && 'content' in read ? Number(read.content['filesFormat']) : 1
    if (filesFormat > FILES_FORMAT) return refuse(name, filesFormat, FILES_FORMAT)
  }
  if (passedOver.length === 0) return {}
  const files = `${passedOver.join(', ')} in ${stateDir}`
  return { warning: `a newer version of windrose wrote ${files}; using the state from before it ran` }
}

/** Of a state file or a journal. A format has few digits, unlike the date in the name of somebody's copy. */
const SUFFIX = /(?:\.(\d{1,3}))?(\.jsonl?)$/
/** A start serves the revision in these files. */
const WITH_REVISION: readonly string[] = ['revision.json', 'own-settings.json']

function firstNameOf(name: string): string {
  return name.replace(SUFFIX, '$2')
}

function formatInName(name: string): number {
  return Number(SUFFIX.exec(name)?.[1] ?? 1)
}
