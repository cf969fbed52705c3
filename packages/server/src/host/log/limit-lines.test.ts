import { pino } from 'pino'
import { limitLines } from './limit-lines.ts'

test('of thousands of lines of one event, the first are written, and then how many there were', () => {
  jest.useFakeTimers()
  const lines: string[] = []
  const log = pino(
    { hooks: { logMethod: limitLines(3) } },
    { write: (line: string) => void lines.push(JSON.parse(line).msg) },
  )
  const child = log.child({ component: 'fleet' })
  for (let i = 1; i <= 5000; i++) child.info({ event: 'endpoint_down' }, `endpoint down: ${i}`)
  log.error({ event: 'cut_off' }, 'cut off')
  expect(lines.splice(0)).toEqual(['endpoint down: 1', 'endpoint down: 2', 'endpoint down: 3', 'cut off'])
  jest.advanceTimersByTime(1000)
  expect(lines.splice(0)).toEqual(['4997 more lines of event endpoint_down left out'])
  child.info({ event: 'endpoint_down' }, 'endpoint down: 1')
  expect(lines).toEqual(['endpoint down: 1'])
  jest.useRealTimers()
})
