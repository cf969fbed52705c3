import { type DocumentPath, declareYaml12, positionOf, readDocument, scalarSource } from '@windrose/config'
import { findUnreadable, lineComments } from '@windrose/text'
import { type GivenEndpoint, readEndpoints } from '../read-endpoints.ts'

/** What is wrong with a file, and in which line if that is known. */
export interface FileProblem {
  readonly problem: string
  readonly line?: number
}

/**
 * Reads addresses, one a line with an optional weight, or Prometheus's `file_sd` in JSON or YAML. The content says which. Ports are
 * dropped. `labels` choose among the groups of `file_sd`. One mistake refuses the whole file.
 */
export function parseEndpointFile(
  text: string,
  labels: Readonly<Record<string, string>>,
): readonly GivenEndpoint[] | FileProblem {
  const unreadable = findUnreadableInList(text)
  if (unreadable !== undefined) return unreadable
  const start = text.search(/(^|\n)[^\S\n]*[^\s#]/)
  if (start < 0) return []
  const content = text.slice(start).trimStart()
  if (JSON_START.test(content) || YAML_START.test(content)) {
    // With a comment above it, JSON is YAML.
    const groups = JSON_START.test(text) && !YAML_START.test(content) ? parseJson(text) : parseYaml(text)
    return 'problem' in groups ? groups : chooseTargets(groups, labels)
  }
  if (Object.keys(labels).length === 0) return parseLines(text)
  const found = quote(content.split('\n', 1)[0]!)
  const problem = `the source has "labels", so the file must be JSON or YAML in the form of file_sd; found ${found}`
  return { problem, ...lineAt(text, text.length - content.length) }
}

/** Finds a character in a list that would be misread. The problem quotes nothing of the file. */
export function findUnreadableInList(text: string): FileProblem | undefined {
  const found = findUnreadable(text, lineComments(/#/))
  return found && { line: found.line, problem: `${found.message} in column ${found.column}: ${found.hint}` }
}

/** An IPv6 address with a port starts with a bracket, too. */
const JSON_START = /^\s*(\{|\[\s*([{\]"]|$))/
const YAML_START = /^(-\s|---|%YAML|(\[\s*\{\s*)?'?(targets|labels)'?:)/

/** The size limit of a YAML file, in characters. It is parsed on the main thread, and far more slowly than JSON. */
export const YAML_LENGTH_MAX: number = 256 << 10

/** A `file_sd` file in either notation. */
interface Groups {
  readonly value: unknown
  readonly lineOf: (path: DocumentPath, target?: string) => Pick<FileProblem, 'line'>
  /** A scalar as it is written: to Prometheus, the label `1.10` is a text. */
  readonly writtenAt?: (path: DocumentPath) => string | undefined
}

function parseLines(text: string): readonly GivenEndpoint[] | FileProblem {
  const endpoints: GivenEndpoint[] = []
  for (const [i, content] of text.split('\n').entries()) {
    const [target = '', weight = '1', ...rest] = content.split('#', 1)[0]!.trim().split(/\s+/)
    if (target === '') continue
    if (rest.length > 0 || !/^\d{1,9}$/.test(weight)) {
      return { line: i + 1, problem: `expected ADDRESS or ADDRESS WEIGHT, found ${quote(content.trim())}` }
    }
    const endpoint = { address: withoutPort(target), weight: Number(weight) }
    const read = readEndpoints([endpoint])
    if ('problem' in read) return { line: i + 1, problem: read.problem }
    endpoints.push(endpoint)
  }
  return endpoints
}

function parseJson(text: string): Groups | FileProblem {
  const lineOf: Groups['lineOf'] = (_, target) =>
    target === undefined ? {} : lineAt(text, text.indexOf(JSON.stringify(target)))
  try {
    return { value: JSON.parse(text), lineOf }
  } catch (error) {
    return syntaxProblem(text, (error as Error).message)
  }
}

/** Many pools may choose their groups from one file, and all read it in the same moment. */
let lastYaml: WeakRef<Groups & { readonly text: string }> | undefined

function parseYaml(text: string): Groups | FileProblem {
  const last = lastYaml?.deref()
  if (last?.text === text) return last
  if (text.length > YAML_LENGTH_MAX) {
    return { problem: `more than the ${YAML_LENGTH_MAX >> 10} KiB allowed for YAML: write it as JSON, or split it` }
  }
  const { document, problems } = readDocument('', declareYaml12(text))
  if (document === undefined || problems.length > 0) {
    const { message, hint, position } = problems[0]!
    return { line: position.line, problem: (hint === undefined ? message : `${message}: ${hint}`).slice(0, 200) }
  }
  const groups: NonNullable<typeof last> = {
    text,
    value: document.value ?? [],
    lineOf: (path) => ({ line: positionOf(document, path, 'value').line }),
    writtenAt: (path) => scalarSource(document, path),
  }
  lastYaml = new WeakRef(groups)
  return groups
}

function chooseTargets(
  { value: groups, lineOf, writtenAt }: Groups,
  wanted: Readonly<Record<string, string>>,
): readonly GivenEndpoint[] | FileProblem {
  if (!Array.isArray(groups)) return { problem: 'expected a list of groups: [{ "targets": ["192.0.2.1:80"] }]' }
  const addresses = new Set<string>()
  for (const [i, group] of groups.entries()) {
    // Programs in Go write null for an empty list.
    const { targets, labels } = Object(group) as { targets?: unknown; labels?: Record<string, unknown> | null }
    if (targets !== null && !(Array.isArray(targets) && targets.every((target) => typeof target === 'string'))) {
      return { problem: `group ${i + 1}: expected { "targets": ["192.0.2.1:80"] }`, ...lineOf([i]) }
    }
    if (hasMisplacedLabels(group, Object.keys(wanted))) {
      return { problem: `group ${i + 1}: expected "labels" such as { "job": "web" }`, ...lineOf([i, 'labels']) }
    }
    const labelOf = (name: string): unknown => {
      const value = labels?.[name] ?? ''
      return typeof value === 'string' ? value : writtenAt?.([i, 'labels', name])
    }
    if (Object.entries(wanted).some(([name, value]) => labelOf(name) !== value)) continue
    for (const [k, target] of (targets ?? []).entries()) {
      const address = withoutPort(target)
      const read = readEndpoints([{ address }])
      if ('problem' in read) return { problem: read.problem, ...lineOf([i, 'targets', k], target) }
      addresses.add(address)
    }
  }
  return [...addresses].map((address) => ({ address }))
}

/** Labels in a list, or without indentation, must not pass for those of another group: that would empty the source. */
function hasMisplacedLabels(group: { readonly labels?: unknown }, names: readonly string[]): boolean {
  const { labels = {} } = group
  if (labels === null) return names.some((name) => Object.hasOwn(group, name))
  return names.length > 0 && (typeof labels !== 'object' || Array.isArray(labels))
}

/** Node names the position of most errors, and quotes the text around the others. */
function syntaxProblem(text: string, message: string): FileProblem {
  const position = / at position (\d+)/.exec(message)?.[1]
  const near = /^Unexpected token '.*?', (?:\.\.\.)?"(.*)"(?:\.\.\.)? is not/s.exec(message)?.[1]
  const offset = near === undefined ? Number(position ?? text.trimEnd().length) : text.indexOf(near) + near.length / 2
  const what = message.replace(/( in JSON)? at position.*|, (\.\.\.)?".*/s, '')
  return { problem: `invalid JSON: ${what}`, ...lineAt(text, offset) }
}

function withoutPort(target: string): string {
  const [, bracketed, plain] = /^(?:\[([^\]]*)\](?::\d{1,5})?|([^:]*):\d{1,5})$/.exec(target) ?? []
  return bracketed ?? plain ?? target
}

function lineAt(text: string, offset: number): Pick<FileProblem, 'line'> {
  return offset < 0 ? {} : { line: text.slice(0, offset).split('\n').length }
}

function quote(text: string): string {
  return JSON.stringify(text.slice(0, 60))
}
