import { type Fields, isFields } from '../fields.ts'

/** The keys and list indexes that lead to a value. */
export type Path = readonly (string | number)[]

/** A note for the operator about a key. */
export interface Note {
  readonly severity: 'error' | 'warning'
  /** As the file has it. */
  readonly path: Path
  readonly message: string
  readonly hint: string
}

/** A key that the file has. */
export interface WrittenKey {
  readonly parent: Fields
  readonly key: string
  readonly value: unknown
  readonly path: Path
}

/** The changes to one configuration: the notes on them, and where each moved value came from. */
export class Translation {
  readonly notes: Note[] = []
  readonly #root: unknown
  readonly #origins = new Map<string, Path>()

  constructor(root: unknown) {
    this.#root = root
  }

  /** The entries at a dotted path. `*` stands for any key, `**` for any number of keys and indexes. */
  find(pattern: string): readonly WrittenKey[] {
    const found: WrittenKey[] = []
    collect(this.#root, pattern.split('.'), [], found)
    return found
  }

  warn(path: Path, message: string, hint: string): void {
    this.notes.push({ severity: 'warning', path, message, hint })
  }

  refuse(path: Path, message: string, hint: string): void {
    this.notes.push({ severity: 'error', path, message, hint })
  }

  /** Records that the value at today's path is written at another one. */
  moved(today: Path, written: Path): void {
    this.#origins.set(JSON.stringify(today), written)
  }

  /** Gives an entry another key. If the file has both keys, refuses and returns false. */
  rename({ parent, key, value, path }: WrittenKey, name: string): boolean {
    delete parent[key]
    if (Object.hasOwn(parent, name)) {
      this.refuse(path, `replaced by "${name}", which is set too`, `remove "${key}"`)
      return false
    }
    parent[name] = value
    this.moved([...path.slice(0, -1), name], path)
    return true
  }

  /** Where the file has the value of today's path. */
  writtenPath(path: Path): Path {
    for (let length = path.length; length > 0; length--) {
      const origin = this.#origins.get(JSON.stringify(path.slice(0, length)))
      if (origin !== undefined) return [...origin, ...path.slice(length)]
    }
    return path
  }
}

function collect(node: unknown, pattern: readonly string[], path: Path, found: WrittenKey[]): void {
  if (typeof node !== 'object' || node === null) return
  const [first = '', ...rest] = pattern
  if (first === '**') {
    collect(node, rest, path, found)
    const children = Array.isArray(node) ? node.entries() : Object.entries(node)
    for (const [key, child] of children) collect(child, pattern, [...path, key], found)
  } else if (isFields(node)) {
    const keys = first === '*' ? Object.keys(node) : Object.hasOwn(node, first) ? [first] : []
    for (const key of keys) {
      if (rest.length > 0) collect(node[key], rest, [...path, key], found)
      else found.push({ parent: node, key, value: node[key], path: [...path, key] })
    }
  }
}
