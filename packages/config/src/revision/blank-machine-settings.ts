import { isCollection, isMap, isNode, isSeq, type Node, type Pair, parseDocument, visit } from 'yaml'
import { settingOwner } from '../owners.ts'
import { aliasTargets } from '../yaml/alias-targets.ts'
import { findComments } from '../yaml/find-comments.ts'
import { keyText } from '../yaml/mapping-pairs.ts'
import { readSettingsText } from '../yaml/read-document.ts'

/**
 * A valid YAML file with only its fleet settings, each on the line where it was. All comments go, because a setting that is
 * commented out may hold a secret. Of `x-` keys only the values stay that fleet settings refer to.
 */
export function blankMachineSettings(original: string): string {
  const { document } = readSettingsText('', original)
  const text = blank(original, document?.comments ?? findComments(original))
  const top = document?.yaml.contents
  if (isMap(top) && top.items.every((pair) => isOfFleet(pair, []))) return text
  const yaml = parseDocument(text, { uniqueKeys: false })
  const root = yaml.contents
  if (!isMap(root)) return text
  const ranges: Range[] = []
  const drop = ({ key, value }: Pair, isFlow: boolean | undefined): void => {
    if (!isNode(key)) return
    const end = (isNode(value) ? value : key).range![1]
    const comma = /\s*,/y
    comma.lastIndex = end
    ranges.push({ start: key.range![0], end: isFlow && comma.test(text) ? comma.lastIndex : end })
  }

  const kept: unknown[] = []
  const sort = (pair: Pair, section: readonly string[], isFlow: boolean | undefined): void => {
    const path = [...section, keyText(pair)]
    const owner = settingOwner(path)
    const { value } = pair
    if (owner === 'fleet') kept.push(value)
    else if (owner === 'both' && isMap(value)) for (const inner of value.items) sort(inner, path, value.flow)
    else drop(pair, isFlow)
  }
  const isExtension = (pair: Pair): boolean => keyText(pair).startsWith('x-')
  for (const pair of root.items) if (!isExtension(pair)) sort(pair, [], root.flow)

  const targets = aliasTargets(yaml, new Map(), new Map())
  const used = new Set<unknown>(kept)
  // The loop also takes the nodes that it adds.
  for (const node of used) {
    if (isNode(node)) visit(node, { Alias: (_, alias) => void used.add(targets.get(alias)) })
  }
  const hasUsed = (node: unknown): boolean =>
    used.has(node) ||
    (isCollection(node) && node.items.some((item) => hasUsed(isMap(node) ? (item as Pair).value : item)))
  const prunePair = (pair: Pair, isFlow: boolean | undefined): void =>
    isNode(pair.value) && hasUsed(pair.value) ? prune(pair.value) : drop(pair, isFlow)
  const prune = (node: Node): void => {
    if (used.has(node)) return
    if (isMap(node)) for (const pair of node.items) prunePair(pair, node.flow)
    if (!isSeq(node)) return
    for (const item of node.items.filter((child) => isNode(child))) {
      if (hasUsed(item)) prune(item)
      else if (item.range![1] > item.range![0])
        ranges.push({ start: item.range![0], end: item.range![1], instead: '~' })
    }
  }
  for (const pair of root.items.filter(isExtension)) prunePair(pair, root.flow)
  return blank(text, ranges)
}

function isOfFleet(pair: Pair, section: readonly string[]): boolean {
  const path = [...section, keyText(pair)]
  const owner = settingOwner(path)
  return owner === 'both'
    ? isMap(pair.value) && pair.value.items.every((inner) => isOfFleet(inner, path))
    : owner === 'fleet'
}

/** A YAML text without its comments. All else stays where it was. */
export function blankComments(text: string): string {
  return blank(text, findComments(text))
}

interface Range {
  readonly start: number
  readonly end: number
  readonly instead?: string
}

/** Keeps all line ends, and the columns of what follows on a line. */
function blank(text: string, ranges: readonly Range[]): string {
  if (ranges.length === 0) return text
  let marked = ''
  let at = 0
  for (const { start, end, instead = '' } of ranges.toSorted((a, b) => a.start - b.start)) {
    marked += text.slice(at, start) + instead + text.slice(start + instead.length, end).replace(/[^\r\n]/g, MARK)
    at = end
  }
  return (marked + text.slice(at)).replace(/[^\r\n]+/g, (line) => {
    const spaced = line.replaceAll(MARK, ' ')
    return line.trimEnd().endsWith(MARK) ? spaced.trimEnd() : spaced
  })
}

/** No text file has it. */
const MARK = '\0'
