import fc from 'fast-check'
import { isUpState, TargetState } from '../target-state.ts'
import { allChecksRule, type CheckGroup, type CheckLeaf, type CheckRule, evaluateRule, leavesOf } from './check-rule.ts'

const STATES = { U: TargetState.up, D: TargetState.down, F: TargetState.failing, '?': TargetState.none } as const
type Letter = keyof typeof STATES

const leaf = (check: string, change: Partial<CheckLeaf> = {}): CheckLeaf => {
  return { kind: 'check', check, target: check, critical: false, observe: false, ...change }
}
const group = (word: CheckGroup['word'], least: number, ...of: CheckRule[]): CheckGroup => {
  return { kind: 'group', word, least, of }
}
const all = (...of: CheckRule[]) => group('all', of.length, ...of)
const any = (...of: CheckRule[]) => group('any', 1, ...of)
const a = leaf('a')
const b = leaf('b')
const c = leaf('c')

/** `UD?`: the states of the checks a, b, c. */
function evaluate(rule: CheckRule, letters: string): Letter {
  const word = evaluateRule(rule, ({ check }) => STATES[letters['abc'.indexOf(check)] as Letter])
  return (Object.keys(STATES) as Letter[]).find((letter) => STATES[letter] === word)!
}

test.each<[string, CheckRule, string, Letter]>([
  ['all of them are up when each is', all(a, b), 'UU', 'U'],
  ['one that is down takes all down', all(a, b, c), 'U?D', 'D'],
  ['one that is unknown leaves all unknown', all(a, b), 'U?', '?'],
  ['one that begins to fail may take all down', all(a, b), 'UF', 'F'],
  ['any is up when one is', any(a, b), 'DU', 'U'],
  ['any does not fail while another is steady', any(a, b), 'FU', 'U'],
  ['any with an unknown one is not down yet', any(a, b), 'D?', '?'],
  ['any is down when all checks are down', any(a, b), 'DD', 'D'],
  ['two of three are up with two', group('at_least', 2, a, b, c), 'UUD', 'U'],
  ['two of three are down with two', group('at_least', 2, a, b, c), 'DUD', 'D'],
  ['two of three are unknown with one of each', group('at_least', 2, a, b, c), 'DU?', '?'],
  ['a group counts as one', all(a, any(b, c)), 'UDU', 'U'],
  ['a critical check takes down what the others hold up', any(leaf('a', { critical: true }), b), 'DU', 'D'],
  ['while a critical check is unknown the endpoint is not up', any(leaf('a', { critical: true }), b), '?U', '?'],
  ['an observed check never counts', all(leaf('a', { observe: true }), b), 'DU', 'U'],
  ['an endpoint without counted checks is up', all(leaf('a', { observe: true })), 'D', 'U'],
])('%s', (_, rule, letters, expected) => {
  expect(evaluate(rule, letters)).toBe(expected)
})

test('a check that improves never makes the endpoint worse', async () => {
  const ranks: Letter[] = ['D', '?', 'F', 'U']
  const leaves = fc.constantFrom(a, b, c, leaf('a', { critical: true }), leaf('b', { observe: true }))
  const rules = fc
    .tuple(
      fc.constantFrom('all', 'any', 'at_least'),
      fc.integer({ min: 1, max: 3 }),
      fc.array(leaves, { minLength: 1 }),
    )
    .map(([word, least, of]) => group(word as CheckGroup['word'], word === 'any' ? 1 : least, ...of))
  const letter = fc.constantFrom(...ranks)
  await fc.assert(
    fc.property(rules, fc.tuple(letter, letter, letter), fc.nat(2), (rule, letters, at) => {
      const better = letters.map((letter, i) => (i === at ? ranks[Math.min(3, ranks.indexOf(letter) + 1)]! : letter))
      const before = evaluate(rule, letters.join(''))
      const after = evaluate(rule, better.join(''))
      expect(ranks.indexOf(after)).toBeGreaterThanOrEqual(ranks.indexOf(before))
    }),
  )
})

test('a plain list is a rule in which all must be up, and its checks are listed in the order of the file', () => {
  const rule = allChecksRule([
    { check: 'http', target: '1' },
    { check: 'tcp', target: '2' },
  ])
  expect(leavesOf(rule).map(({ check }) => check)).toEqual(['http', 'tcp'])
  expect(isUpState(evaluateRule(rule, ({ target }) => (target === '1' ? TargetState.up : TargetState.down)))).toBe(
    false,
  )
})
