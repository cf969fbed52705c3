import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Coverage } from './coverage.ts'

test('the table has the share of judged samples, also during faults, and the exceptions that were used', () => {
  const coverage = new Coverage()
  coverage.count('H11', undefined, false)
  coverage.count('H2', undefined, false)
  coverage.count('H2', undefined, true)
  coverage.count('H2', 'EH1', true)
  expect(coverage.print().replaceAll(/ +/g, ' ').split('\n')).toEqual([
    'promise judged excused share in faults exceptions',
    'H2 2 1 66 % 50 % EH1: 1',
    'H11 1 0 100 % -',
  ])
})

test('docs/promises.md defines each promise and exception that a judge names, exactly once', () => {
  const defined = readFileSync('docs/promises.md', 'utf8').match(/(?<=^\* \*\*)[A-Z]+\d+(?=\.\*\*)/gm)
  const named = readdirSync(join(__dirname, 'subjects'), { recursive: true })
    .filter((file) => file.endsWith('.ts'))
    .flatMap((file) => readFileSync(join(__dirname, 'subjects', file), 'utf8').match(/\bE?[HCSRAT]\d+\b/g) ?? [])
  expect(named).toContain('S1')
  expect([...new Set(named)].filter((id) => !defined.includes(id))).toEqual([])
  expect(defined).toEqual([...new Set(defined)])
})
