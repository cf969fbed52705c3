import { Document, parse, visit } from 'yaml'

/**
 * What a program was seen to offer. A fact has a subject (`windrose drain`), an item (`--for`) and traits (`takes a value`). A
 * later program may add facts, and must keep all earlier ones.
 */
export class Facts {
  readonly #subjects = new Map<string, Map<string, Set<string>>>()

  static read(text: string): Facts {
    const facts = new Facts()
    for (const [subject, items] of Object.entries(parse(text) as Record<string, Record<string, string[]>>)) {
      for (const [item, traits] of Object.entries(items)) facts.add(subject, item, ...traits)
    }
    return facts
  }

  add(subject: string, item: string, ...traits: readonly string[]): void {
    const items = this.#subjects.get(subject) ?? new Map<string, Set<string>>()
    this.#subjects.set(subject, items.set(item, new Set([...(items.get(item) ?? []), ...traits])))
  }

  get subjects(): readonly string[] {
    return [...this.#subjects.keys()]
  }

  itemsOf(subject: string): ReadonlyMap<string, ReadonlySet<string>> {
    return this.#subjects.get(subject) ?? new Map()
  }

  /** The facts about these subjects that `later` lacks, as `subject: item` or `subject: item: trait`. */
  lostIn(later: Facts, subjects: readonly string[] = this.subjects): string[] {
    return subjects.flatMap((subject) =>
      [...this.itemsOf(subject)].flatMap(([item, traits]) => {
        const kept = later.itemsOf(subject).get(item)
        if (kept === undefined) return [`${subject}: ${item}`]
        return [...traits].filter((trait) => !kept.has(trait)).map((trait) => `${subject}: ${item}: ${trait}`)
      }),
    )
  }

  /** YAML with one sorted line for each item. */
  format(): string {
    const sorted = (subject: string): object =>
      Object.fromEntries([...this.itemsOf(subject)].map(([item, traits]) => [item, [...traits].sort()]).sort())
    const document = new Document(Object.fromEntries(this.subjects.map((subject) => [subject, sorted(subject)])))
    visit(document, { Seq: (_, list) => void Object.assign(list, { flow: true }) })
    return document.toString({ lineWidth: 0, flowCollectionPadding: false })
  }
}

/** The facts of one program. */
export interface Recording {
  /** The results of steps, and the values that they keep or count. They show that what a release stored opens. */
  readonly shown: Facts
  /** Keys, verbs, flags, routes, JSON fields, metrics and log events. */
  readonly offered: Facts
}

export function newRecording(): Recording {
  return { shown: new Facts(), offered: new Facts() }
}

/** Every value inside a JSON value, with its path: `sites[].name`. A dot in a key becomes `_`. */
export function* valuesIn(value: unknown, path = ''): Generator<readonly [path: string, value: unknown]> {
  if (path !== '') yield [path, value]
  if (Array.isArray(value)) for (const element of value) yield* valuesIn(element, `${path}[]`)
  else if (typeof value === 'object' && value !== null) {
    for (const [key, member] of Object.entries(value)) yield* valuesIn(member, below(path, key.replaceAll('.', '_')))
  }
}

export function below(path: string, key: string): string {
  return path === '' ? key : `${path}.${key}`
}

/** The JSON type of a value. */
export function typeOf(value: unknown): string {
  return value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value
}
