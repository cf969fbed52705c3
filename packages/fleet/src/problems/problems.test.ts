import { Problems } from './problems.ts'

const WEB = { level: 'error', subject: 'web', message: 'down', afterMs: 1000 }

test('readers share one list of problems until a problem is reported, changes or ends', () => {
  let now = 0
  const problems = new Problems({ info: jest.fn(), error: jest.fn() }, { now: () => now, timeMs: () => now })
  const listWith = (...found) => {
    problems.set('service_unhealthy', found)
    problems.set('cut_off', [])
    return problems.all
  }
  expect(listWith(WEB)).toEqual([])
  now = 1000
  const listed = listWith(WEB)
  expect(listed).toEqual([{ kind: 'service_unhealthy', level: 'error', subject: 'web', message: 'down', since: 0 }])
  expect(listWith(WEB)).toBe(listed)
  expect(listWith({ ...WEB, message: 'worse' })).toMatchObject([{ message: 'worse', since: 0 }])
  expect(listWith()).toEqual([])
})
