import { realClock, Value } from '@windrose/system'
import { CatchUp } from './catch-up.ts'
import { Readiness } from './readiness.ts'

/** A server with a template that has not heard its fleet. The time limit of `work` is over at once. */
function open(work, stopping = new AbortController().signal) {
  const hearing = new Value('unheard')
  const readiness = new Readiness()
  const fleet = {
    replication: { hasCaughtUp: false, onCaughtUp: jest.fn(), noteHeard: jest.fn() },
    save: jest.fn(),
    problems: { set: jest.fn() },
  }
  const clock = { after: (_, run) => realClock.after(0, run) }
  const lifecycle = { clock, stopping, onRunning: jest.fn() }
  const served = { configured: { configuration: { templates: [{}] } }, followFiles: jest.fn() }
  new CatchUp({ fleet, lifecycle, served, readiness }, hearing).include(work)
  return {
    catchUp: fleet.replication.onCaughtUp.mock.calls[0][0],
    state: () => [hearing.current === 'heard', readiness.ready, fleet.replication.noteHeard.mock.calls.length],
  }
}

const NEVER = () => new Promise(() => undefined)

test('a server has heard its fleet although serving what it has read fails', async () => {
  const { catchUp, state } = open(() => Promise.reject(new Error('broken')))
  await expect(catchUp()).rejects.toThrow('broken')
  expect(state()).toEqual([true, true, 1])
})

test('a server has heard its fleet although serving what it has read never ends', async () => {
  const { catchUp, state } = open(NEVER)
  await catchUp()
  expect(state()).toEqual([true, true, 1])
})

test('a server that stops meanwhile has not heard its fleet', async () => {
  const { catchUp, state } = open(NEVER, AbortSignal.abort())
  await catchUp()
  expect(state()).toEqual([false, false, 0])
})
