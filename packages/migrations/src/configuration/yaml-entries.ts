import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Node, type Pair, visit, type YAMLMap } from 'yaml'

/** A key with its value, and the mapping that has it. An alias or a merge key may have led there. */
export interface YamlEntry {
  readonly map: YAMLMap
  readonly pair: Pair
}

/** Finds the entries of a document whose scalars are all text, and edits them in the text that it was parsed from. */
export class YamlEntries {
  readonly #text: string
  readonly #edits: { readonly start: number; readonly end: number; readonly text: string }[] = []
  readonly #document: Document
  readonly #targets = new Map<unknown, Node>()

  constructor(text: string, document: Document) {
    this.#text = text
    this.#document = document
    // The library's `resolve` walks the whole document for each alias.
    const anchors = new Map<string, Node>()
    visit(document, {
      Node: (_, node, ancestors) => {
        if (!isAlias(node)) return void (node.anchor && anchors.set(node.anchor, node))
        const target = anchors.get(node.source)
        if (target !== undefined && !ancestors.includes(target)) this.#targets.set(node, target)
      },
    })
  }

  /** The entries at a dotted path. `*` stands for any key, `**` for any number of keys and indexes. */
  find(pattern: string, from: unknown = this.#document.contents): readonly YamlEntry[] {
    let nodes = new Set([this.resolve(from)])
    let found: YamlEntry[] = []
    for (const step of pattern.split('.')) {
      if (step === '**') {
        // A set also visits what is added to it meanwhile, and each node only once.
        for (const node of nodes) for (const child of this.#childrenOf(node)) nodes.add(this.resolve(child))
        continue
      }
      found = this.#entriesOf(nodes).filter(({ pair }) => step === '*' || this.textOf(pair.key) === step)
      nodes = new Set(found.map(({ pair }) => this.resolve(pair.value)))
    }
    return found
  }

  resolve(node: unknown): unknown {
    return this.#targets.get(node) ?? node
  }

  /** The text of a scalar; undefined for any other node. */
  textOf(node: unknown): string | undefined {
    const target = this.resolve(node)
    return isScalar(target) ? String(target.value) : undefined
  }

  /** The text with all edits. The rest of it stays as it is, so that its owner can review the change. */
  format(): string {
    let text = ''
    let end = 0
    for (const edit of this.#edits.toSorted((a, b) => a.start - b.start)) {
      // An edit within a part that has gone.
      if (edit.start < end) continue
      text += this.#text.slice(end, edit.start) + edit.text
      end = edit.end
    }
    return text + this.#text.slice(end)
  }

  /** Leaves a mapping that has both keys as it is. */
  rename({ map, pair }: YamlEntry, key: string): void {
    if (!map.has(key)) this.#put(pair.key, this.#sourceOf(pair.key).replace(/\w+/, key))
  }

  /** `source` is the new value in YAML. */
  replace({ pair }: YamlEntry, source: string): void {
    this.#release(pair.value)
    this.#put(pair.value, source)
  }

  remove({ map, pair }: YamlEntry): void {
    this.#release(pair.value)
    map.items = map.items.filter((other) => other !== pair)
    const start = rangeOf(pair.key)[0]
    const end = this.#endOf(pair.value ?? pair.key)
    const rest = (pattern: RegExp): number => end + (pattern.exec(this.#text.slice(end))?.[0].length ?? 0)
    if (map.flow) this.#edits.push({ start, end: rest(/^(\s|#.*\n)*, ?/), text: '' })
    else if (map.items.length === 0) this.#edits.push({ start, end, text: '{}' })
    else this.#edits.push({ start: this.#text.lastIndexOf('\n', start) + 1, end: rest(/^[^\n]*\n?/), text: '' })
  }

  /** The aliases of a node that goes get copies of it. */
  #release(node: unknown): void {
    const anchored = new Set<unknown>()
    if (isNode(node)) visit(node, { Node: (_, inner) => void (!isAlias(inner) && inner.anchor && anchored.add(inner)) })
    if (anchored.size === 0) return
    for (const [alias, target] of this.#targets) {
      if (anchored.has(target)) this.#put(alias, isScalar(target) ? this.#sourceOf(target) : JSON.stringify(target))
    }
  }

  #put(node: unknown, text: string): void {
    this.#edits.push({ start: rangeOf(node)[0], end: this.#endOf(node), text })
  }

  #sourceOf(node: unknown): string {
    return this.#text.slice(rangeOf(node)[0], this.#endOf(node))
  }

  /** The range of a block includes the end of its last line. */
  #endOf(node: unknown): number {
    const [start, end] = rangeOf(node)
    return start + this.#text.slice(start, end).trimEnd().length
  }

  #childrenOf(node: unknown): readonly unknown[] {
    if (isMap(node)) return node.items.map(({ value }) => value)
    return isSeq(node) ? node.items : []
  }

  #entriesOf(nodes: ReadonlySet<unknown>): YamlEntry[] {
    const maps = new Set(nodes.values().filter(isMap))
    const entries: YamlEntry[] = []
    for (const map of maps) {
      for (const pair of map.items) {
        const value = this.resolve(pair.value)
        if (this.textOf(pair.key) !== '<<') entries.push({ map, pair })
        else
          for (const element of isSeq(value) ? value.items : [value])
            if (isMap(this.resolve(element))) maps.add(this.resolve(element) as YAMLMap)
      }
    }
    return entries
  }
}

function rangeOf(node: unknown): readonly [start: number, end: number, ...number[]] {
  return (node as Node).range!
}
