import { type Name, readName, rtypeOf } from '@windrose/dns'
import type { ServerAddress } from '@windrose/dns-client'
import { isSpecialPurpose, maskAddress, type Prefix, readSocketAddress } from '@windrose/ip'
import { CommandFailure, ExitCode, print, printJson } from '@windrose/terminal'
import { readQueryLog } from '@windrose/what-if'
import type { InputOf } from '../verbs/define-verb.ts'
import type { DIFF_ANSWERS } from '../verbs/inspect.ts'
import { noteSampled, readQueries } from '../what-if/read-queries.ts'
import { type AskedQuery, Asker } from './asker.ts'
import { compareAnswers } from './compare-servers.ts'
import { formatDiff } from './diff-text.ts'
import type { DifferenceKind } from './differences.ts'

/** Compares the answers of two servers. Returns the exit code: 0 equal, 1 different, 3 a server cannot be reached. */
export async function diffAnswers(input: InputOf<typeof DIFF_ANSWERS>): Promise<ExitCode> {
  const queries = await queriesOf(input)
  const manner = { timeoutMs: input.timeout, tries: TRIES }
  // The JSON of the report calls the candidate "server", and the current one "against".
  const server = new Asker(serverOf(input.candidate), manner)
  const against = new Asker(serverOf(input.current), manner)
  await refuseSilent(server, input.candidate, queries[0]!)
  await refuseSilent(against, input.current, queries[0]!)
  const ignored = new Set<DifferenceKind>(input.ignore)
  const report = await compareAnswers(queries, { server, against }, { ...input, ignored })
  if (input.json) printJson(report)
  else print(formatDiff(report, ignored))
  const isDifferent = report.different > 0 || (report.byKind.ttl > 0 && !ignored.has('ttl'))
  return isDifferent ? ExitCode.refused : ExitCode.done
}

const TRIES = 3

/** Fails at once if a server does not answer the first query. */
async function refuseSilent(asker: Asker, name: string, query: AskedQuery): Promise<void> {
  if ((await asker.ask(query)) !== undefined) return
  throw new CommandFailure(`no answer from ${name}`, ExitCode.unreachable)
}

function serverOf(text: string): ServerAddress {
  const read = readSocketAddress(text)
  if (!('problem' in read)) return read
  throw new CommandFailure(`${text}: ${read.problem}${read.hint === undefined ? '' : `; ${read.hint}`}`, ExitCode.usage)
}

/** The questions in the file, or every combination of the names, types and clients. */
async function queriesOf({
  queries,
  names,
  types,
  clients,
  seed,
}: InputOf<typeof DIFF_ANSWERS>): Promise<AskedQuery[]> {
  if ((queries === undefined) === (names === undefined)) {
    throw new CommandFailure(
      'no queries given: use --queries FILE, or --names NAME... with --clients N',
      ExitCode.usage,
    )
  }
  const found = queries === undefined ? combine(names ?? [], types, { clients, seed }) : await fromFile(queries)
  if (found.length === 0) throw new CommandFailure('no queries given', ExitCode.usage)
  return found
}

async function fromFile(file: string): Promise<AskedQuery[]> {
  const log = await readQueries(file, ExitCode.refused)
  noteSampled(file, log)
  const { bad } = log
  const { queries } = readQueryLog(log.text)
  const [first] = bad
  if (first !== undefined) throw new CommandFailure(`${file}:${first.line}: ${first.reason}`)
  return queries.map(({ qname, qtype, client }) => ({ qname, qtype, client }))
}

function combine(
  names: readonly string[],
  types: readonly string[],
  { clients, seed }: { clients: number; seed: number },
): AskedQuery[] {
  const qnames = names.map((text): Name => {
    const name = readName(text.endsWith('.') ? text : `${text}.`)
    if ('problem' in name) throw new CommandFailure(`invalid name "${text}": ${name.problem}`, ExitCode.usage)
    return name
  })
  const qtypes = types.map((text) => {
    const qtype = rtypeOf(text)
    if (qtype === undefined) throw new CommandFailure(`unknown record type "${text}"`, ExitCode.usage)
    return qtype
  })
  const prefixes = clients === 0 ? [undefined] : randomClients(clients, seed)
  return qnames.flatMap((qname) => qtypes.flatMap((qtype) => prefixes.map((client) => ({ qname, qtype, client }))))
}

/**
 * Returns random client subnets in the address space that registries allocate, half IPv4 and half IPv6. They are /24s and /56s,
 * as resolvers send them. The same seed returns the same clients.
 */
function randomClients(count: number, seed: number): Prefix[] {
  const octet = seededOctets(seed)
  return Array.from({ length: count }, (_, i) => {
    const family = i % 2 === 0 ? 4 : 16
    for (;;) {
      const address = Uint8Array.from({ length: family }, octet)
      if (family === 16) {
        address[0] = IPV6_STARTS[octet() % IPV6_STARTS.length]!
        address[1] = address[0] === 0x20 ? 0x01 : address[1]! & 0x0f
      }
      const length = family === 4 ? 24 : 56
      if (!isSpecialPurpose(address)) return { address: maskAddress(address, length), length }
    }
  })
}

/** Most of 2000::/3 is not allocated. */
const IPV6_STARTS = [0x20, 0x24, 0x26, 0x28, 0x2a]

/** Returns random octets (mulberry32). */
function seededOctets(seed: number): () => number {
  let state = seed >>> 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return (mixed ^ (mixed >>> 14)) & 0xff
  }
}
