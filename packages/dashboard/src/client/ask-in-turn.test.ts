import { askInTurn } from './ask-in-turn.ts'

const settle = (): Promise<void> => new Promise(setImmediate)

test('any number of calls during a request become one more request', async () => {
  const waiting: ((body: number) => void)[] = []
  const answers: number[] = []
  const asker = askInTurn(
    () => new Promise<number>((resolve) => waiting.push(resolve)),
    (body) => answers.push(body),
    () => false,
  )
  for (let i = 0; i < 5; i++) asker.ask()
  expect(waiting).toHaveLength(1)
  waiting[0]!(1)
  await settle()
  expect([answers, waiting.length]).toEqual([[1], 2])
  asker.stop()
  waiting[1]!(2)
  await settle()
  expect([answers, waiting.length]).toEqual([[1], 2])
})
