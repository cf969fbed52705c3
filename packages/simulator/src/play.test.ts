import { drawHistory } from './draw-history.ts'
import { beginHistory, faultStep } from './history.ts'
import { layoutOf } from './layout.ts'
import { play } from './play.ts'
import { formatFailure, shrink } from './shrink.ts'
import { judgeHealth } from './subjects/health/health.ts'
import { call, read } from './world/user.ts'

async function traceOf(seed: number) {
  const lines: string[] = []
  await play({ ...drawHistory(seed), endMs: 90_000 }, (at, text) => lines.push(`${at} ${text}`))
  return lines.join('\n').replaceAll(/windrose-simulator-\w+/g, '')
}

test('the same seed gives the same history, to the millisecond, and another seed another', async () => {
  const first = await traceOf(3)
  expect(first).toContain('STEP')
  expect(await traceOf(4)).not.toBe(first)
  expect(await traceOf(3)).toBe(first)
})

function small() {
  const history = beginHistory(1, layoutOf(['ams', 'ord'], { isSigned: false }), 0)
  judgeHealth(history)
  return { ...history, steps: [], judges: [], endMs: 20_000 }
}

test('a failure is shrunk to the steps that it needs, and printed with its seed', async () => {
  const draw = () => {
    const history = small()
    history.steps.push(
      faultStep({ kind: 'lost', at: 'store1' }, 3000, 1000),
      faultStep({ kind: 'dead', at: 'ams' }, 4000),
      faultStep({ kind: 'killed', at: 'ns2' }, 5000, 1000),
      faultStep({ kind: 'dead', at: 'ord' }, 6000, 13_000),
    )
    history.judges.push(async (world) => {
      const status = await read(world, world.server('ns1'), 'GET /api/v1/status')
      if (JSON.stringify(status ?? '').includes('no healthy endpoints')) world.rule('X', { broken: 'all is down' })
    })
    return history
  }
  const failure = await shrink(draw, (await play(draw())).breach)
  expect(formatFailure(draw(), failure).split('\n')).toEqual([
    'seed 1 breaks X: ns1 at ams, ns2 at ord, store1 at ams, store2 at ord; entries are not signed',
    '    4.0s  ams has only dead endpoints, for good',
    '    6.0s  ord has only dead endpoints, until 19.0s',
    expect.stringMatching(/^ +\d+\.\ds {2}X: all is down$/),
  ])
})

test('a caller gets no response from a site that is cut off, and needs its token', async () => {
  const history = small()
  const statuses = []
  const get = (atMs, token) => ({
    atMs,
    text: '',
    run: async (world) =>
      statuses.push((await call(world, world.server('ns1'), { method: 'POST', path: 'reload', token }))?.status),
  })
  history.steps.push(
    get(4000, 'operator'),
    get(7000, 'nobody'),
    faultStep({ kind: 'cut', at: 'ams' }, 9000),
    get(10_000, 'operator'),
  )
  expect((await play(history)).breach).toBeUndefined()
  expect(statuses).toEqual([200, 401, undefined])
})

test('an exception in a step is a failure', async () => {
  const history = small()
  history.steps.push({ atMs: 10, text: '', run: () => JSON.parse('{') })
  expect((await play(history)).breach).toMatchObject({
    promise: 'no bug',
    text: expect.stringContaining('SyntaxError'),
  })
})
