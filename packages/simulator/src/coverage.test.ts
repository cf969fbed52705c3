import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Coverage } from './coverage.ts'

test('the table has the share of judged samples, also during faults, and the exceptions that were used', () => {
  const coverage = new Coverage()
  coverage.count('H11', 'kept', false)
  coverage.count('H2', 'kept', false)
  coverage.count('H2', { broken: 'it is down' }, true)
  coverage.count('H2', 'EH1', true)
  expect(coverage.print().replaceAll(/ +/g, ' ').split('\n')).toEqual([
    'promise judged excused share in faults exceptions',
    'H2 2 1 66 % 50 % EH1: 1',
    'H11 1 0 100 % -',
  ])
})

const defined = readFileSync('docs/promises.md', 'utf8').match(/(?<=^\* \*\*)[A-Z]+\d+(?=\.\*\*)/gm)
const judges = readdirSync(join(__dirname, 'subjects'), { recursive: true })
  .filter((file) => file.endsWith('.ts') && !file.endsWith('.test.ts'))
  .map((file) => readFileSync(join(__dirname, 'subjects', file), 'utf8'))
  .join('\n')
const ID = /\bE?[HCSRAT]\d+\b/g

test('docs/promises.md defines each promise and exception that a judge names, exactly once', () => {
  const named = judges.match(ID)
  expect(named).toContain('S1')
  expect([...new Set(named)].filter((id) => !defined.includes(id))).toEqual([])
  expect(defined).toEqual([...new Set(defined)])
})

test('the decision page lists exactly the promises and exceptions that are in no ruling', () => {
  // An id in a comment counts nothing.
  const ruled = judges.match(/(?<=')E?[HCSRAT]\d+(?=[' ])/g)
  const page = readFileSync('docs/decisions/the-fleet-runs-in-a-simulator.md', 'utf8')
  const listed = page.match(/^\| [A-Z\d, ]+ \|/gm).flatMap((cell) => cell.match(ID))
  expect(listed.sort()).toEqual(defined.filter((id) => !ruled.includes(id)).sort())
})
