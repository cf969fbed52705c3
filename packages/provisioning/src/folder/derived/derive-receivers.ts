import { existsSync } from 'node:fs'
import { CommandFailure } from '@windrose/terminal'
import { stringify } from 'yaml'
import { addItem, removeItem, removeKey } from '../edits/edit-yaml.ts'
import { parseSettings } from '../edits/edits.ts'
import { hashOctets } from '../file-content.ts'

/** An entry of `notify`. `windrose check` judges its keys. */
export type Receiver = Readonly<Record<string, unknown>>

/** The receivers of all servers. Undefined if the file is missing or empty. Throws a CommandFailure. */
export function readReceivers(file: string): readonly Receiver[] | undefined {
  if (!existsSync(file)) return undefined
  const { notify, ...others } = parseSettings(file)
  if (notify === undefined && Object.keys(others).length === 0) return undefined
  const receivers = notify ?? []
  const isEntry = (entry: unknown): boolean => typeof entry === 'object' && entry !== null && !Array.isArray(entry)
  if (Object.keys(others).length > 0 || !Array.isArray(receivers) || !receivers.every(isEntry))
    throw new CommandFailure(
      `${file}: expected only "notify", with a list of receivers. Correct it first; nothing has changed`,
    )
  if (receivers.some(({ format }) => format === 'heartbeat'))
    throw new CommandFailure(
      `${file} has a heartbeat, which must tell of one server: move it to "notify" in that server's windrose.yaml; nothing has changed`,
    )
  return receivers
}

/** The relative paths in keys such as `url_file`, at any depth. An absolute one may exist only on the machines. */
export function listNamedFiles(value: unknown): string[] {
  return Object.entries(typeof value === 'object' ? (value ?? {}) : {}).flatMap(([key, inner]) => {
    if (key === 'labels') return []
    return /(^|_)file$/.test(key) && typeof inner === 'string' && !inner.startsWith('/') ? inner : listNamedFiles(inner)
  })
}

/** An id that is equal for receivers with the same keys and values, in any order. A URL may be a secret, so it is a hash. */
export function idOfReceiver(receiver: unknown): string {
  return hashOctets(Buffer.from(stringify(receiver ?? null, { sortMapEntries: true }))).slice(0, 16)
}

/**
 * Repeats in a server's windrose.yaml what has changed in the shared receivers, which had the ids `before`. The server's own entries
 * stay, and so does an entry that was edited or deleted there.
 */
export function followReceivers(
  file: string,
  text: string,
  before: readonly string[],
  shared: readonly Receiver[],
): string {
  const own = listReceiverIds(file, text)
  const now = shared.map(idOfReceiver)
  const gone = own.flatMap((id, i) => (before.includes(id) && !now.includes(id) ? i : []))
  const added = shared.filter((_, i) => ![...own, ...before, ...now.slice(0, i)].includes(now[i]!)).map(formatReceiver)
  if (gone.length + added.length === 0) return text
  if (own.length > gone.length) {
    const rest = gone.reduceRight((edited, i) => removeItem(edited, ['notify'], i), text)
    return added.reduce((edited, receiver) => addItem(edited, ['notify'], receiver), rest)
  }
  const rest = removeKey(text, ['notify']).trimEnd()
  return `${rest}\n${added.length === 0 ? '' : `\nnotify:\n${added.map((receiver) => `  - ${receiver}\n`).join('')}`}`
}

/** The ids of the receivers in a server's windrose.yaml. */
export function listReceiverIds(file: string, text: string): string[] {
  const { notify } = parseSettings(file, text)
  return Array.isArray(notify) ? notify.map(idOfReceiver) : []
}

/** The text of the shared file. */
export function formatReceivers(receivers: readonly Receiver[]): string {
  return `# The receivers of all servers. A file that one names, such as its url_file, belongs in this folder.
# After a change: windrose fleet sync
notify:${receivers.map((receiver) => `\n  - ${formatReceiver(receiver)}`).join('')}\n`
}

/** As YAML on one line. */
function formatReceiver(receiver: Receiver): string {
  const options = { collectionStyle: 'flow', lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' } as const
  const text = stringify(receiver, options).trimEnd()
  return text.includes('\n') ? JSON.stringify(receiver) : text
}
