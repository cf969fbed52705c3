import { setImmediate } from 'node:timers/promises'
import { MovedClientsFinder } from './client-moves.ts'

const NAMES = [...'abcdefg']

/** Each computation takes this long. */
function open(takesMs = 100) {
  let now = 0
  const epochs = NAMES.map(() => 0)
  const configuration = { revision: 'r1', services: NAMES.map((name, index) => ({ name, index })) }
  const sleep = jest.fn(async () => undefined)
  const of = jest.fn(async ({ service, services }) => {
    now += takesMs
    return { service, moves: [], ...(services && { services: NAMES.map((name) => ({ service: name })) }) }
  })
  const server = {
    fleet: { endpointIndex: { configuration, table: { epochs } }, clock: { timeMs: () => now } },
    host: { clock: { monotonicMs: () => now, sleep } },
    lifecycle: { stopping: {} },
  }
  const moves = new MovedClientsFinder(server, { of }, () => undefined)
  /** Returns the services whose moves are computed for an incident of these. Capitals are over. */
  const follow = async (names) => {
    moves.follow([
      { services: [...names].map((name) => ({ service: name.toLowerCase(), now: name < 'a' ? 'over' : undefined })) },
    ])
    await setImmediate()
    return [...moves.known.keys()].join('')
  }
  return { follow, epochs, configuration, sleep, of }
}

test('moves are computed once for each failed service, and again when its answers change or it fails again', async () => {
  const { follow, epochs, configuration } = open()
  expect([await follow('abC'), await follow('ab')]).toEqual(['ab', ''])
  epochs[1]++
  expect([await follow('ab'), await follow('b'), await follow('ab')]).toEqual(['b', '', 'a'])
  configuration.revision = 'r2'
  expect(await follow('ab')).toBe('ab')
})

test('a service that has just failed goes before those that keep changing', async () => {
  const { follow, epochs } = open()
  await follow('abcde')
  epochs.fill(1)
  expect([await follow('abcdef'), await follow('abcdef')]).toEqual(['fabcd', 'e'])
})

test.each([
  ['abcde', 100, 5, []],
  ['abcdef', 100, 1, [[200]]],
  ['abcdef', 60_000, 1, [[10_000]]],
])('the services %s, at %i ms for a task, take %i tasks and this rest', async (names, takesMs, tasks, rests) => {
  const { follow, of, sleep } = open(takesMs)
  expect([await follow(names), of.mock.calls.length, sleep.mock.calls]).toEqual([names, tasks, rests])
})

test('a computation that fails does not stop the others', async () => {
  const { follow, of } = open()
  of.mockRejectedValueOnce(new Error('the thread has ended'))
  expect(await follow('ab')).toBe('b')
})

test('the moves of all failed services are asked for at once, and are kept if the outage ends before they are computed', async () => {
  const { follow, of } = open()
  const slow = Promise.withResolvers()
  of.mockImplementation(({ service }) => slow.promise.then(() => ({ service, moves: [] })))
  await follow('ab')
  expect(of).toHaveBeenCalledTimes(2)
  const later = follow('')
  slow.resolve()
  expect(await later).toBe('ab')
})
