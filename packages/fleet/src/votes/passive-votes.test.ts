import { allChecksRule, createTargetList, TargetState } from '@windrose/health'
import { packMarks, unpackMarks } from '../replication/entries/passive-marks.ts'
import { countMarks, isPassiveOn, settledStateOn } from './passive-votes.ts'

const { none, up, down } = TargetState
const list = createTargetList(['role', 'tcp'])
const voter = (word, i) => ({
  vantage: `v${i}`,
  states: Uint8Array.of({ active: up, passive: down, dead: down, silent: none }[word], up),
  passive: new Set(word === 'passive' ? ['role', 'unknown target'] : []),
})

test.each([
  ['passive passive dead', true],
  ['passive active dead', true],
  ['passive silent silent', true],
  ['passive dead dead', false],
  ['passive dead', false],
])('the votes "%s" find a target alive: %s', (words, isAlive) => {
  const [global, own] = countMarks(words.split(' ').map(voter), list, ['v0'])
  expect([[...global], [...own]]).toEqual([isAlive ? ['role'] : [], ['role']])
})

test.each([
  ['up', up, down, true],
  ['down', down, down, false],
  ['without a result', none, none, false],
])(
  'an endpoint with a passive check and another that is %s is passive only if that one is up',
  (_, tcp, state, isPassive) => {
    const endpoint = {
      rule: allChecksRule(list.ids.map((id) => ({ check: id, target: id }))),
      positions: new Map(list.ids.map((id, i) => [id, i])),
    }
    const votes = [endpoint, Uint8Array.of(down, tcp), new Set(['role'])]
    expect([settledStateOn(...votes), isPassiveOn(...votes)]).toEqual([state, isPassive])
  },
)

test('marks travel by list, nothing is sent without one, and malformed ones are skipped', () => {
  const listOf = (hash) => (hash === list.hash ? list : undefined)
  expect([...unpackMarks(packMarks([list], new Set(['tcp', 'other'])), listOf)]).toEqual(['tcp'])
  expect(packMarks([list], new Set(['other']))).toBeUndefined()
  expect(unpackMarks({ [list.hash]: 'too long for it', unknown: 'AQ==' }, listOf).size).toBe(0)
})
