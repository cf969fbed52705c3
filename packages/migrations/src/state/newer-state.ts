import { join } from 'node:path'
import { type Disk, pathOfFormat } from '@windrose/system'
import { stateFormatOf } from './upgrades.ts'

/** The state files that a newer program has written. */
export interface NewerState {
  /** Why the program must not start: it would take such a file for empty, or overwrite it. */
  readonly refusal?: string
  /** Names the files that it passes over, because it still has its own from before them. */
  readonly warning?: string
}

/** Looks through a state directory. One that cannot be read has nothing newer. Never throws. */
export async function findNewerState(disk: Disk, stateDir: string): Promise<NewerState> {
  const names = (await disk.list(stateDir).catch(() => [])).filter((name) => name.endsWith('.json')).sort()
  const passedOver: string[] = []
  for (const name of names) {
    const first = name.replace(/\.\d+\.json$/, '.json')
    const known = stateFormatOf(first)
    const head = await disk.read(join(stateDir, name)).then((octets) => octets.toString('latin1', 0, 100), String)
    const format = Number(/^[0-9a-f]{64}\n\{"format":(\d+)/.exec(head)?.[1] ?? 0)
    if (format <= known) continue
    const own = Array.from({ length: known }, (_, i) => pathOfFormat(first, i + 1))
    if (!own.includes(name) && own.some((one) => names.includes(one))) passedOver.push(name)
    else {
      const what = `${join(stateDir, name)} has format ${format}, and this version reads only up to format ${known}`
      return { refusal: `${what}: run the newer version of windrose, or restore a backup of the state directory` }
    }
  }
  if (passedOver.length === 0) return {}
  const files = `${passedOver.join(', ')} in ${stateDir}`
  return { warning: `a newer version of windrose wrote ${files}; using the state from before it ran` }
}
