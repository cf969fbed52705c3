/**
 * Asks random servers a million random questions and holds each answer against its trace; then plays histories of faults in
 * the simulator and holds them to the promises of health; mutates packets, transfers, master files, configurations, store entries,
 * HTTP responses and the files of teams; holds plans and proofs against the wire; and tries the laws of the other tests with new cases. The last two
 * run COUNT times as many cases as they state (the suites: a quarter):
 * `--queries COUNT --histories COUNT --inputs COUNT --predictions COUNT --laws COUNT --seed NUMBER`.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { installPeers, peersOf } from './peers.mjs'
import { ROOT, runInstalled } from './run.mjs'

const { values } = parseArgs({
  options: {
    queries: { type: 'string', default: '1000000' },
    histories: { type: 'string', default: '600' },
    inputs: { type: 'string', default: '3000' },
    predictions: { type: 'string', default: '4' },
    laws: { type: 'string', default: '1' },
    seed: { type: 'string', default: `${Date.now() % 2 ** 31}` },
    help: { type: 'boolean', default: false },
  },
})
const numbers = [values.queries, values.histories, values.inputs, values.predictions, values.laws, values.seed].map(
  Number,
)
const [queries, histories, inputs, predictions, laws, seed] = numbers
if (values.help || !numbers.every((number) => Number.isInteger(number) && number >= 0)) {
  console.error(
    'usage: npm run fuzz -- [--queries COUNT] [--histories COUNT] [--inputs COUNT] [--predictions COUNT] [--laws COUNT] [--seed NUMBER], all whole numbers; 0 for none',
  )
  process.exit(values.help ? 0 : 2)
}
await import('./setup.mjs')
console.log(
  `again with: npm run fuzz -- --queries ${queries} --histories ${histories} --inputs ${inputs} --predictions ${predictions} --laws ${laws} --seed ${seed}`,
)
const lawful = readdirSync(`${ROOT}packages`)
  .map((name) => `packages/${name}/src/`)
  .flatMap((source) => readdirSync(ROOT + source, { recursive: true }).map((file) => source + file))
  .filter((file) => file.endsWith('.test.ts') && readFileSync(ROOT + file, 'utf8').includes(" from 'fast-check'"))
if (laws > 0) installPeers(peersOf(lawful))
const TESTS = [
  [queries, 'test/fuzz/trace'],
  [histories, 'test/fuzz/health-promises'],
  [inputs, 'test/fuzz/inputs'],
  [predictions, 'test/predictions'],
  [laws, ...lawful],
]
runInstalled('jest/bin/jest.js', ['-i', ...TESTS.flatMap(([count, ...tests]) => (count > 0 ? tests : []))], {
  FUZZ_QUERIES: `${queries}`,
  FUZZ_HISTORIES: `${histories}`,
  FUZZ_INPUTS: `${inputs}`,
  FUZZ_PREDICTIONS: `${predictions}`,
  FUZZ_LAWS: `${laws || 1}`,
  FUZZ_SEED: `${seed}`,
})
