import fc from 'fast-check'
import { listTimers, recallTimers } from './saved-timers.ts'
import { isTimerFailing, stepShareTimer } from './share-timer.ts'

function saveAfter(seconds) {
  let timer = stepShareTimer(undefined, { share: 0.5, proof: 0.01 }, 1000)
  for (let i = 1; i < seconds; i++) timer = stepShareTimer(timer, { share: 0.5, proof: 0.01 }, 1000)
  return { at: 0, timers: listTimers(new Map([['web', { clients: [{ client: { key: 'all' }, timer }] }]])) }
}

test('a recalled timer keeps its page open, and sends none by itself', () => {
  const timer = recallTimers(JSON.parse(JSON.stringify(saveAfter(200))), 30_000)
    .get('web')
    .get('all')
  expect([timer.isFiring, isTimerFailing(timer)]).toEqual([true, false])
})

test('short failures are not saved, and old timers are not recalled', () => {
  expect([saveAfter(20).timers, recallTimers(saveAfter(200), 3_600_000).size]).toEqual([[], 0])
})

test('a damaged file recalls nothing', async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), (junk) => {
      for (const saved of [junk, { at: 0, timers: [['web', [['all', junk]]]] }])
        expect(recallTimers(saved, 0).size).toBe(0)
    }),
  )
})
