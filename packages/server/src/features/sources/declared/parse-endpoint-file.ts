import { type GivenEndpoint, readEndpoints } from '../read-endpoints.ts'

/** What is wrong with a file, and in which line if that is known. */
export interface FileProblem {
  readonly problem: string
  readonly line?: number
}

/**
 * Reads addresses, one a line with an optional weight, or the JSON of Prometheus's `file_sd`. Ports are dropped. `labels` choose
 * among the groups of the JSON. One mistake refuses the whole file.
 */
export function parseEndpointFile(
  text: string,
  labels: Readonly<Record<string, string>>,
): readonly GivenEndpoint[] | FileProblem {
  // An IPv6 address with a port starts with a bracket, too.
  if (/^\s*(\{|\[\s*([{\]"]|$))/.test(text)) return parseGroups(text, labels)
  if (Object.keys(labels).length === 0 || text.trim() === '') return parseLines(text)
  return { problem: 'the source has "labels", so the file must be JSON: [{ "targets": [...], "labels": {...} }]' }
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

function parseGroups(text: string, wanted: Readonly<Record<string, string>>): readonly GivenEndpoint[] | FileProblem {
  let groups: unknown
  try {
    groups = JSON.parse(text)
  } catch (error) {
    return syntaxProblem(text, (error as Error).message)
  }
  if (!Array.isArray(groups)) return { problem: 'expected a list of groups: [{ "targets": ["192.0.2.1:80"] }]' }
  const addresses = new Set<string>()
  for (const [i, group] of groups.entries()) {
    // Programs in Go write null for an empty list.
    const { targets, labels } = Object(group) as { targets?: unknown; labels?: Record<string, unknown> | null }
    if (targets !== null && !(Array.isArray(targets) && targets.every((one) => typeof one === 'string'))) {
      return { problem: `group ${i + 1}: expected { "targets": ["192.0.2.1:80"] }` }
    }
    if (Object.entries(wanted).some(([name, value]) => (labels?.[name] ?? '') !== value)) continue
    for (const target of targets ?? []) {
      const address = withoutPort(target)
      const read = readEndpoints([{ address }])
      if ('problem' in read) return { problem: read.problem, ...lineAt(text, text.indexOf(JSON.stringify(target))) }
      addresses.add(address)
    }
  }
  return [...addresses].map((address) => ({ address }))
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
