import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Node, type Pair, visit, type YAMLMap } from 'yaml'

/** A key with its value, and the mapping that has it. An alias or a merge key may have led there. */
export interface Entry {
  readonly map: YAMLMap
  readonly pair: Pair
}

/** Finds and edits the entries of a document whose scalars are all text. */
export class YamlEntries {
  isChanged = false
  readonly #document: Document
  readonly #targets = new Map<unknown, Node>()

  constructor(document: Document) {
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
  find(pattern: string, from: unknown = this.#document.contents): readonly Entry[] {
    let nodes = new Set([this.resolve(from)])
    let found: Entry[] = []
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

  /** Undefined unless the node is a scalar. */
  textOf(node: unknown): string | undefined {
    const target = this.resolve(node)
    return isScalar(target) ? String(target.value) : undefined
  }

  /** Leaves a mapping that has both keys as it is. */
  rename({ map, pair }: Entry, key: string): void {
    if (map.has(key) || !isScalar(pair.key)) return
    pair.key.value = key
    this.isChanged = true
  }

  /** A node with this text, to put in the place of `former`. */
  replacing(former: unknown, text: string): Node {
    this.#release(former)
    return Object.assign(this.#document.createNode(text), { comment: (former as Node | null)?.comment ?? null })
  }

  remove({ map, pair }: Entry): void {
    this.#release(pair.value)
    map.items = map.items.filter((one) => one !== pair)
  }

  /** The aliases of a node that goes get copies of it. */
  #release(node: unknown): void {
    this.isChanged = true
    const anchored = new Set<unknown>()
    if (isNode(node)) visit(node, { Node: (_, one) => void (!isAlias(one) && one.anchor && anchored.add(one)) })
    if (anchored.size === 0) return
    visit(this.#document, {
      Alias: (_, alias) =>
        anchored.has(this.resolve(alias)) ? (this.#targets.get(alias)!.clone() as Node) : undefined,
    })
  }

  #childrenOf(node: unknown): readonly unknown[] {
    if (isMap(node)) return node.items.map(({ value }) => value)
    return isSeq(node) ? node.items : []
  }

  #entriesOf(nodes: ReadonlySet<unknown>): Entry[] {
    const maps = new Set([...nodes].filter(isMap))
    const entries: Entry[] = []
    for (const map of maps) {
      for (const pair of map.items) {
        const value = this.resolve(pair.value)
        if (this.textOf(pair.key) !== '<<') entries.push({ map, pair })
        else
          for (const one of isSeq(value) ? value.items : [value])
            if (isMap(this.resolve(one))) maps.add(this.resolve(one) as YAMLMap)
      }
    }
    return entries
  }
}
