import { CompileQueue } from './compile-queue.ts'

test('the way back goes before all that wait, and hurries only itself and the compilation that is running', async () => {
  let isHurried = false
  const queue = new CompileQueue(jest.fn(), (is) => {
    isHurried = is
  })
  const ended: string[] = []
  const compile = (name) => async () => {
    await new Promise(setImmediate)
    ended.push(isHurried ? `${name}, hurried` : name)
  }
  await Promise.all([
    queue.inTurn('config', compile('reload')),
    queue.inTurn('zones', compile('zones')),
    queue.alone(compile('rollback'), true),
    queue.alone(compile('apply')),
    queue.alone(compile('second rollback'), true),
  ])
  expect(ended).toEqual(['reload, hurried', 'rollback, hurried', 'second rollback, hurried', 'zones', 'apply'])
})

test('a compilation that fails leaves its turn to the next', async () => {
  const queue = new CompileQueue(jest.fn())
  const outcomes = await Promise.allSettled([
    queue.alone(() => Promise.reject('bug'), true),
    queue.alone(async () => 7),
  ])
  expect(outcomes).toMatchObject([{ reason: 'bug' }, { value: 7 }])
})
