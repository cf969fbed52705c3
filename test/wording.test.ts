import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from './source-files.ts'

/** Coined and literally translated words, with what an operator would say. */
const WORDS: readonly (readonly [RegExp, string])[] = [
  [/\banew\b/i, 'again'],
  [/\bby and by\b/i, 'gradually'],
  [/\bwhoever\b/i, 'anyone who'],
  [/\bnevertheless\b/i, 'anyway'],
  [/(?<!there )\bis no (?!longer)/i, 'is not a valid'],
  [/\bout of reach\b/i, 'unreachable'],
  [/\bmend(s|ed|ing)?\b/i, 'fix'],
  [/\bmakes? way\b/i, 'yield'],
  [/\bsees? otherwise\b/i, 'disagrees'],
  [/\bas this one\b|^alike$|\banswer(ed|s)? alike\b/i, 'in sync'],
  [/\bis silent\b|\bwritten nothing\b/i, 'unreachable, last heartbeat'],
  [/\blook today\b/i, 'warning'],
  [/^farther$/i, 'rerouted'],
  [/\ball well\b/i, 'normal'],
  [/\bkeep \S+ out\b/i, 'drain'],
  [/\bnothing behind it\b/i, 'no fallback'],
  [/\bnowhere healthy\b/i, 'no healthy endpoint'],
  [/\banswers here\b/i, 'QPS on this server'],
  [/\blast known verdict\b|\bno report yet\b/i, 'stale: no data'],
  [/\basked so much\b/i, 'query rate'],
  [/\bas placed by\b/i, 'geo database'],
  [/\bhurt\b/i, 'affected'],
  [/\bwhen made\b/i, 'the time'],
  [/\{\} too much\b/i, 'over'],
  [/\bnone of \{\} \S+ gets\b/i, '0 of N'],
  [/\b(release|version) [\da-f]{7,}\b/i, 'the version, such as 0.5.0'],
]

const listTexts = (...packages: string[]): string[] =>
  execFileSync(process.execPath, ['scripts/list-texts.mjs', ...packages], {
    cwd: ROOT,
    encoding: 'utf8',
    maxBuffer: 2 ** 24,
    stdio: 'pipe',
  })
    .trimEnd()
    .split('\n')

function objectionsTo(line: string): string[] {
  const text = line.slice(line.indexOf(': ') + 2)
  return WORDS.flatMap(([word, better]) => (word.test(text) ? `${line} (say: ${better})` : []))
}

test('no text that users can see has a coined or translated word', () => {
  const lines = listTexts()
  expect(lines.length).toBeGreaterThan(3000)
  expect(lines.flatMap(objectionsTo)).toEqual([])
})

test('"is no" is refused where it means "is not a valid", and only there', () => {
  expect(objectionsTo('a.ts:1: "{}" is no preference')).toHaveLength(1)
  expect(objectionsTo('a.ts:1: there is no site, and {} is no longer valid')).toEqual([])
})

test('the list has each text of a package with its file and line, and nothing from tests', () => {
  const lines = listTexts('answering')
  expect(lines.filter((line) => !/^packages\/answering\/src\/[\w/-]+\.ts:\d+: \S/.test(line))).toEqual([])
  const [file, line] = lines.find((candidate) => candidate.endsWith(': the zone is larger than {} MiB'))!.split(':')
  expect(readFileSync(join(ROOT, file), 'utf8').split('\n')[Number(line) - 1]).toContain('the zone is larger than')
})

test('the list refuses an unknown package', () => {
  expect(() => listTexts('clii')).toThrow('unknown package "clii": expected one of agent, ')
})
