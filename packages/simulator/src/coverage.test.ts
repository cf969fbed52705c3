import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PromiseCoverage } from './coverage.ts'

test('the table has the share of judged samples, also during faults, and the exceptions that were used', () => {
  const coverage = new PromiseCoverage()
  coverage.count('H11', 'kept', false)
  coverage.count('H2', 'kept', false)
  coverage.count('H2', { broken: 'it is down' }, true)
  coverage.count('H2', 'EH1', true)
  expect(coverage.format().replaceAll(/ +/g, ' ').split('\n')).toEqual([
    'promise judged excused share in faults exceptions',
    'H2 2 1 66 % 50 % EH1: 1',
    'H11 1 0 100 % -',
  ])
})

const promises = readFileSync('docs/specification/promises.md', 'utf8')
/** A promise is a heading, and an exception is an item of a list. */
const PROMISE = /(?<=^### )[A-Z]\d+(?=: \S)/gm
const EXCEPTION = /(?<=^\* \*\*)E[A-Z]\d+(?=\.\*\*)/gm
const defined = [...promises.match(PROMISE), ...promises.match(EXCEPTION)]
const sections = promises.split(/^(?=#+ )/m).flatMap((text) => {
  const [promise] = text.match(PROMISE) ?? []
  return promise === undefined ? [] : [{ promise, exceptions: text.match(EXCEPTION) ?? [] }]
})
const judges = readdirSync(__dirname, { recursive: true })
  .filter((file) => /^(subjects|evidence)\/.*(?<!\.test)\.ts$/.test(file))
  .map((file) => readFileSync(join(__dirname, file), 'utf8'))
  .join('\n')
const ID = /\bE?[HCSRAT]\d+\b/g

test('docs/specification/promises.md defines each promise and exception that a judge names, exactly once', () => {
  const named = judges.match(ID)
  expect(named).toContain('S1')
  expect([...new Set(named)].filter((id) => !defined.includes(id))).toEqual([])
  expect(defined).toEqual([...new Set(defined)])
})

test('every exception in docs/specification/promises.md stands under a promise', () => {
  const boldIds = promises.match(/(?<=\*\*)[A-Z]+\d+\b/g)
  expect(sections.flatMap(({ exceptions }) => exceptions)).toEqual(boldIds)
})

test('a link to an id in docs/specification/promises.md leads to the section that defines it', () => {
  const homeOf = (id) => sections.find(({ promise, exceptions }) => [promise, ...exceptions].includes(id))?.promise
  const links = [...promises.matchAll(/\[([A-Z]+\d+)\]\(#(\w+)/g)]
  expect(links).not.toEqual([])
  expect(links.filter(([, id, anchor]) => homeOf(id) !== anchor.toUpperCase()).map(([link]) => link)).toEqual([])
})

test('the decision page lists exactly the promises and exceptions that are in no ruling', () => {
  // An id in a comment counts nothing.
  const ruled = judges.match(/(?<=')E?[HCSRAT]\d+(?=[' ])/g)
  const page = readFileSync('docs/decisions/the-fleet-runs-in-a-simulator.md', 'utf8')
  const listed = page.match(/^\| [A-Z\d, ]+ \|/gm).flatMap((cell) => cell.match(ID))
  expect(listed.sort()).toEqual(defined.filter((id) => !ruled.includes(id)).sort())
})
