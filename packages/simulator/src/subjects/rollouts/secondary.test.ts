import { beginHistory, faultStep, type HistoryStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { FLEET } from '../../world/faults.ts'
import { transferWithSerial } from '../../world/resolver.ts'
import { addFirstEdition } from './editions.ts'
import { Operators } from './operators.ts'
import { addSecondary } from './secondary.ts'

/** Returns the editions that a secondary of all servers has had. */
async function editionsOf(
  endMs: number,
  steps: HistoryStep[],
  operate: (operators: Operators) => void,
): Promise<string> {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: true }), 60_000)
  addFirstEdition(history, false)
  addSecondary(history)
  operate(new Operators(history))
  let serial = 0
  let editions = ''
  history.judges.push(({ servers }) => {
    for (const copy of servers.flatMap((server) => transferWithSerial(server) ?? [])) {
      if (copy.serial <= serial) continue
      serial = copy.serial
      const edition = copy.records.find((record) => record.startsWith('edition'))!.at(-1)!
      if (!editions.endsWith(edition)) editions += edition
    }
  })
  expect((await play({ ...history, steps: [...history.steps, ...steps], endMs })).breach).toBeUndefined()
  return editions
}

test('two applies in one minute without stores get two serials, and the secondary ends with the one that wins', async () => {
  const editions = await editionsOf(
    50_000,
    [faultStep({ kind: 'storeless', at: FLEET }, 10_000, 26_000)],
    (operators) => {
      operators.apply(22_000, 'ns1', 'only records')
      operators.apply(26_000, 'ns2', 'only records')
    },
  )
  expect(editions).toMatch(/^0121?$/)
})

test('a secondary gives up the revision of a first server that died for good', async () => {
  const death = faultStep({ kind: 'killed', at: 'ns1' }, 17_500)
  expect(await editionsOf(45_000, [death], (operators) => operators.apply(15_000, 'ns1', 'a check that fails'))).toBe(
    '010',
  )
})

test('a secondary gives up what a server served unheard before it was restored from a backup', async () => {
  const steps = [
    { atMs: 12_000, text: '', run: (world) => world.backUp() },
    faultStep({ kind: 'storeless', at: FLEET }, 13_000, 15_000),
    faultStep({ kind: 'restored', at: 'ns1' }, 26_000, 3000),
  ]
  expect(await editionsOf(52_000, steps, (operators) => operators.apply(22_000, 'ns1', 'only records'))).toBe('010')
})

test('serials grow on a full disk, also back to the saved content', async () => {
  const full = ['ns1', 'ns2'].map((at) => faultStep({ kind: 'full', at }, 12_000))
  expect(await editionsOf(30_000, full, (operators) => operators.apply(15_000, 'ns1', 'a check that fails'))).toBe(
    '010',
  )
})
