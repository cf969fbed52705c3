import { warmUpTcp } from './warm-up-tcp.ts'

test('a warm-up answers several connections of its own', async () => {
  let answered = 0
  const answer = (): number => {
    answered++
    return 12
  }
  await warmUpTcp(answer, { maxConnections: 10, idleTimeoutMs: 1000 })
  expect(answered).toBeGreaterThan(10)
})
