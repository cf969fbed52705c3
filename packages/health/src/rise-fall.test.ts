import fc from 'fast-check'
import { applyResult, isInTransition, type RiseFall, type RiseFallRule, UNSEEN } from './rise-fall.ts'
import { isUpState, TargetState } from './target-state.ts'

const OUTCOMES = { S: 'success', F: 'failure', I: 'inconclusive' } as const

/** Results as letters: S success, F failure, I inconclusive. Returns the state after each. */
function run(rule: RiseFallRule, letters: string, { from = UNSEEN, wasSeenUp = true } = {}): RiseFall[] {
  const states: RiseFall[] = []
  let riseFall: RiseFall = from
  let isSeenUp = wasSeenUp
  for (const letter of letters) {
    isSeenUp ||= letter === 'S'
    riseFall = applyResult(riseFall, OUTCOMES[letter as keyof typeof OUTCOMES], rule, isSeenUp)
    states.push(riseFall)
  }
  return states
}

/** `.` none, U up, D down, f failing. */
const format = (states: readonly RiseFall[]) => states.map(({ state }) => '.UDf'[state]).join('')
const times = (letter: string, count: number) => letter.repeat(count)

const plain: RiseFallRule = { rise: 2, fall: 3 }
const lasting: RiseFallRule = { rise: 20, fall: 10, tolerant: 10 }

describe('a witness', () => {
  test.each([
    ['the first success brings a target up', plain, 'S', 'U'],
    ['a target that was never probed goes down after `fall` failures', plain, 'FFF', '..D'],
    ['three failures in a row take it down', plain, 'SFFF', 'UffD'],
    ['one success clears the failures', plain, 'SFFSFFS', 'UffUffU'],
    ['two successes in a row bring it up again', plain, 'SFFFSFSSF', 'UffDDDDUf'],
    ['an inconclusive result counts neither as failure nor as success', plain, 'SFIFIF', 'UffffD'],
    ['three inconclusive results in a row make the state unknown', plain, 'SIIISFFFIII', 'UUU.UffDDD.'],
    ['with tolerance nine successes of ten clear no failure', lasting, `SF${times('S', 9)}`, `Uf${times('f', 9)}`],
    ['with tolerance the tenth success clears them', lasting, `SF${times('S', 10)}`, `Uf${times('f', 9)}U`],
    ['with tolerance scattered failures take it down', lasting, `S${times('FS', 9)}F`, `U${times('ff', 9)}D`],
  ])('sees that %s', (_, rule, letters, states) => {
    expect(format(run(rule, letters))).toBe(states)
  })

  test('never reports an endpoint as down that it has never seen up', () => {
    expect(format(run(plain, 'FFFFFFSFFF', { wasSeenUp: false }))).toBe('......UffD')
  })

  test('a reporter is in transition from the first contrary result until its verdict changes or the result is cleared', () => {
    expect(run(plain, 'SFFFFSSFS').map(isInTransition)).toEqual([
      false,
      true,
      true,
      false,
      false,
      true,
      false,
      true,
      false,
    ])
  })
})

const letters = fc.string({ unit: fc.constantFrom('S', 'F', 'I'), maxLength: 60 })
const rules: fc.Arbitrary<RiseFallRule> = fc.record(
  {
    rise: fc.integer({ min: 1, max: 8 }),
    fall: fc.integer({ min: 1, max: 8 }),
    tolerant: fc.integer({ min: 1, max: 8 }),
  },
  { requiredKeys: ['rise', 'fall'] },
)

test('a verdict changes only after `rise` or `fall` contrary results, whatever the results', async () => {
  await fc.assert(
    fc.property(rules, letters, (rule, text) => {
      let contrary = 0
      let before: RiseFall = UNSEEN
      for (const [index, riseFall] of run(rule, text).entries()) {
        const isContrary = text[index] === (before.state === TargetState.down ? 'S' : 'F')
        if (isContrary) contrary++
        else if (before.state === TargetState.down && text[index] === 'F') contrary = 0
        if (riseFall.state === TargetState.down && before.state !== TargetState.down)
          expect(contrary).toBeGreaterThanOrEqual(rule.fall)
        if (isUpState(riseFall.state) && before.state === TargetState.down)
          expect(contrary).toBeGreaterThanOrEqual(rule.rise)
        if (isUpState(riseFall.state) !== isUpState(before.state)) contrary = 0
        before = riseFall
      }
    }),
  )
})

test('`tolerant: 1` is the same as the default', async () => {
  await fc.assert(
    fc.property(rules, letters, (rule, text) => {
      const { tolerant: _, ...without } = rule
      expect(format(run({ ...without, tolerant: 1 }, text))).toBe(format(run(without, text)))
    }),
  )
})
