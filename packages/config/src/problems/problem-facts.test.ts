import { readDocument } from '../yaml/read-document.ts'
import { problemAt } from '../yaml/source-document.ts'
import { problemFacts } from './problem-facts.ts'

test('a problem names its entry to programs, also in a copy, but not in JSON', () => {
  const { document } = readDocument('a.yaml', 'zones: { "a b": 1 }')
  const entry = { path: ['zones', 'a b'], message: 'expected a mapping' }
  const problem = problemAt(document!, { severity: 'error', ...entry })
  expect(problemFacts({ ...problem })).toEqual({ entry })
  expect(Object.keys(JSON.parse(JSON.stringify(problem)))).toEqual(['severity', 'position', 'message', 'sourceLine'])
})

test('only the problem of an unknown tag names a tag', () => {
  const { problems } = readDocument('a.yaml', 'a: !include b\na: 2')
  expect(problems.map(problemFacts)).toEqual([{ unknownTag: '!include' }, {}])
})
