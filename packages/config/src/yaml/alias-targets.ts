import { type Alias, type Document, isAlias, isCollection, isNode, isPair, type Node } from 'yaml'

/** The node that each alias of a document stands for. Aliases without an anchor are left out. */
export type AliasTargets = ReadonlyMap<Alias, Node>

/**
 * Resolves all aliases of a document: each stands for the last node with that anchor before it (YAML 1.2.2, 7.1). The slices of
 * one list share `named` and `targets`.
 *
 * One walk resolves all of them: `Alias.resolve` walks the document again on every call.
 */
export function aliasTargets(
  yaml: Document,
  named: Map<string, Node> = new Map(),
  targets: Map<Alias, Node> = new Map(),
): AliasTargets {
  function walk(node: unknown): void {
    if (isPair(node)) {
      walk(node.key)
      walk(node.value)
    } else if (isAlias(node)) {
      const target = named.get(node.source)
      if (target !== undefined) targets.set(node, target)
    } else if (isNode(node)) {
      if (node.anchor !== undefined) named.set(node.anchor, node)
      if (isCollection(node)) for (const item of node.items) walk(item)
    }
  }
  walk(yaml.contents)
  return targets
}
