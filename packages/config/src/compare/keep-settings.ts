import { dirname, relative, resolve } from 'node:path'
import { toSharedMemory } from '@windrose/system'
import { joinSettings, machinePathsIn } from '../owners.ts'
import type { FileSettings } from '../read-file-settings.ts'
import { formatPath } from '../yaml/document-path.ts'
import { entriesInOrder, type SourceDocument } from '../yaml/source-document.ts'

/** What a configuration was made of, kept to be compared with another one. It may hold secrets. */
export interface KeptSettings {
  /** A `SettingsTree` as JSON. Large ones are in shared memory, so sending a configuration to a thread does not copy them. */
  readonly octets: Uint8Array
  /** A hash of each file that the settings name, without its comments, by its path from the folder of the main file. */
  readonly files: ReadonlyMap<string, string>
  readonly hasMachineSettings: boolean
  /** Whether it may be meant for servers that have their own machine settings. */
  readonly isFleetFile: boolean
}

/** The settings of a configuration, both as parsed and as written. */
export interface SettingsTree {
  /** With defaults, and in one form. They decide what differs. */
  readonly parsed: unknown
  /** As the user wrote them. They decide how a difference is worded. */
  readonly written: unknown
  /** The order of the keys, by path, of mappings whose order JavaScript has changed. */
  readonly orders: Readonly<Record<string, readonly string[]>>
}

/** Keeps what a configuration was made of. `digests` are by absolute path. */
export function keepSettings(
  { file, document, settings }: FileSettings,
  digests: ReadonlyMap<string, string>,
  isFleetFile: boolean,
): KeptSettings {
  // Both come in the same order with and without a revision. How they are split into files is no difference.
  const [parsed, written] = [settings, document.value].map((tree) => ({
    ...(joinSettings(tree, tree) as object),
    include: undefined,
  }))
  const tree: SettingsTree = { parsed, written, orders: ordersIn(document, written!) }
  const folder = dirname(resolve(file))
  return {
    octets: toSharedMemory(new TextEncoder().encode(JSON.stringify(tree))),
    files: new Map(digests.entries().map(([path, digest]) => [relative(folder, path), digest])),
    hasMachineSettings: machinePathsIn(document.value).length > 0,
    isFleetFile,
  }
}

/** JavaScript moves keys that look like whole numbers to the front, and the order of pools is that of a failover. */
function ordersIn(document: SourceDocument, root: object): SettingsTree['orders'] {
  const orders: Record<string, readonly string[]> = {}
  const path: (string | number)[] = []
  const visit = (value: object): void => {
    const keys = Array.isArray(value) ? value.keys() : Object.keys(value)
    if (Array.isArray(keys) && /^\d+$/.test(keys[0] ?? '')) {
      orders[formatPath(path)] = entriesInOrder(document, path, { ...value }).map(([key]) => key)
    }
    for (const key of keys) {
      const inner: unknown = value[key as never]
      if (typeof inner !== 'object' || inner === null) continue
      path.push(key)
      visit(inner)
      path.pop()
    }
  }
  visit(root)
  return orders
}
