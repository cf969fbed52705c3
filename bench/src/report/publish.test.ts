import { describeRun } from './describe-run.ts'
import { findFlaw, replaceSection } from './publish.ts'

const sectionOf = (suite, title) => `## ${title}\n\n${describeRun(`npm run bench -- --only ${suite}`, [])}`
const PARTS = ['# Page\n', sectionOf('pools', 'Pools'), sectionOf('pool --rounds 3', 'Old'), '## By hand\n\nText.\n']

test('a suite replaces only its own section of a page, also under a new title', () => {
  const section = sectionOf('pool', 'New')
  expect(replaceSection(PARTS.join('\n'), 'pool', section)).toBe(PARTS.with(2, section).join('\n'))
})

test('a new suite appends its section to the page', () => {
  const section = sectionOf('cost', 'Cost')
  expect(replaceSection(PARTS.join('\n'), 'cost', section)).toBe([...PARTS, section].join('\n'))
})

test('the note under a table names Node.js, and no peer that the suite did not run', () => {
  expect(describeRun('npm run bench', ['nginx']).split('; ').at(-1)).toBe(`Node.js ${process.version}.\n`)
})

test('a run that misses a goal is published, but not one that is broken or lacks a figure', () => {
  const section = { text: 'Text.', rows: [['tcp', '2']], goals: [{ value: 2, max: 1 }] }
  expect(findFlaw(section)).toBeUndefined()
  expect(findFlaw({ ...section, flaw: 'the origin stalled' })).toBe('the origin stalled')
  expect(findFlaw({ ...section, rows: [['tcp', 'NaN us']] })).toBe('a figure is missing in "tcp | NaN us"')
})
