import { formatRr, type Message } from '@windrose/dns'
import { type ExplainedQuestion, explain, type Snapshot } from '@windrose/nameserver'
import fc from 'fast-check'
import { seededRandom } from '../support/mutations.ts'
import { type Asked, Dialogue } from './dialogue.ts'
import { differences, scopeOf } from './told-answer.ts'
import { anyWorld, type World } from './worlds.ts'

/** `npm run fuzz` asks a million questions; the normal tests fewer. */
const QUERIES = Number(process.env['FUZZ_QUERIES'] ?? 4000)
const SEED = Number(process.env['FUZZ_SEED'] ?? 1)
/** Seeds that have failed before. */
const KEPT_SEEDS: readonly number[] = [352045007]
const QUERIES_EACH = 500
const NEIGHBOURS_EVERY = 4

test(`for any services, verdicts, clients and questions the trace matches the answer (seed ${SEED})`, async () => {
  const counts = { queries: 0, steered: 0, empty: 0, byClient: 0, hinted: 0, aliases: 0, neighbours: 0 }
  for (const seed of [...KEPT_SEEDS, SEED]) {
    const isKept = seed !== SEED
    await fc.assert(
      fc.property(anyWorld, fc.nat(), (world, randomness) => {
        converse(world, seededRandom(randomness), counts)
      }),
      // Shrinking to a smaller world takes minutes, and adds little to the question itself.
      { seed, numRuns: isKept ? 4 : Math.ceil(QUERIES / QUERIES_EACH), endOnFailure: true },
    )
  }
  process.stderr.write(`seed ${SEED}: ${JSON.stringify(counts)}\n`)
  // Make sure that enough questions were steered.
  expect(counts.steered).toBeGreaterThan(counts.queries / 3)
  for (const count of [counts.empty, counts.byClient, counts.hinted, counts.aliases]) expect(count).toBeGreaterThan(0)
})

type Counts = Record<'queries' | 'steered' | 'empty' | 'byClient' | 'hinted' | 'aliases' | 'neighbours', number>

function converse(world: World, random: () => number, counts: Counts): void {
  const dialogue = new Dialogue(world, random)
  const { snapshot } = world
  for (let i = 0; i < QUERIES_EACH; i++) {
    const asked = dialogue.next()
    const { question, response } = asked
    const explanation = explain(question, snapshot)!
    const told = formatMessage(explanation.response)
    const sent = formatMessage(response)
    if (told !== sent) fail(asked, [`the explanation has another response: ${told}`, sent])
    const found = differences(explanation, response, snapshot)
    if (found.length > 0) fail(asked, found)
    count(counts, explanation)
    const scope = scopeOf(response)
    if (question.client === undefined || question.client.length === 0 || scope === undefined) continue
    if (i % NEIGHBOURS_EVERY !== 0) continue
    counts.neighbours++
    const other = dialogue.neighbour(question, scope)
    const isWhole = question.client.length >= (question.client.address.length === 4 ? 24 : 56)
    const own = distribution(question, snapshot, isWhole)
    const others = distribution(other, snapshot, isWhole)
    if (own !== others)
      fail(asked, [`inside its scope ${scope} ${other.client!.address} gets a different answer`, own, others])
  }
}

function formatMessage(message: Message): string {
  const { rcode, aa, tc, answers, authorities, additionals } = message
  const records = [answers, authorities, additionals].map((section) => section.map(formatRr).join('; '))
  return [rcode, aa, tc, ...records, scopeOf(message)].join(' | ')
}

/**
 * Everything that determines the answer: the variants with their shares for each name in the chain, and which of them is picked
 * by client.
 */
function distribution(question: ExplainedQuestion, snapshot: Snapshot, isWhole: boolean): string {
  const { names } = explain(question, snapshot)!
  // A client subnet that is shorter than the prefixes of client classes gets a single answer. The clients inside it could each
  // get another one by themselves, so their picked variant, and the names that it leads to, are not compared.
  const first = isWhole ? -1 : names.findIndex(({ picked }) => picked !== undefined)
  return JSON.stringify(
    (first < 0 ? names : names.slice(0, first + 1))
      .flatMap((name) => [name, ...(name.hints ?? [])])
      .map(({ decision, picked }) => [
        decision?.variants.map(({ share, endpoints }) => [share, endpoints.map(({ index }) => index)]),
        decision?.ttl,
        isWhole ? picked?.variant : undefined,
      ]),
  )
}

function count(counts: Counts, { names }: NonNullable<ReturnType<typeof explain>>): void {
  counts.queries++
  const decided = names
    .flatMap((name) => [name, ...(name.hints ?? [])])
    .filter(({ decision }) => decision !== undefined)
  if (decided.length > 0) counts.steered++
  if (decided.some(({ variant }) => variant === undefined)) counts.empty++
  if (decided.some(({ picked }) => picked !== undefined)) counts.byClient++
  if (names.some(({ hints = [] }) => hints.length > 0)) counts.hinted++
  if (
    decided.some(({ decision, variant = -1 }) => decision!.variants[variant]?.endpoints.some(({ isAlias }) => isAlias))
  )
    counts.aliases++
}

function fail({ text }: Asked, lines: readonly string[]): never {
  throw new Error([text, ...lines].join('\n'))
}
