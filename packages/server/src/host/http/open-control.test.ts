import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { HeldSockets } from '@windrose/answering'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { GRANTS } from '../../testing/control-api.ts'
import { openFixture, type ServerFixture } from '../../testing/server.ts'
import { type ControlListeners, createControl } from './open-control.ts'

const LOOPBACK = { address: '127.0.0.1', family: 4, port: 0 } as const

let clock: TestClock
let server: ServerFixture
let control: ControlListeners
let file: string

beforeEach(async () => {
  clock = new TestClock()
  server = await openFixture(undefined, { clock })
  control = createControl(server, { listen: [LOOPBACK, LOOPBACK], metrics: LOOPBACK, readers: [] }, GRANTS)
  file = join(server.stateDir, 'api')
})
afterEach(async () => {
  await control.close()
  await server.close()
})

test('the state directory names all addresses of the control API, and none of an earlier server', async () => {
  writeFileSync(file, `1${' http://127.0.0.1:1'.repeat(10)}\n`)
  const [first, second] = await control.listen(new HeldSockets())
  expect(readFileSync(file, 'utf8')).toBe(`${process.pid} http://${first} http://${second}\n`)
})

test('addresses that could not be written are written later', async () => {
  mkdirSync(file)
  const [first] = await control.listen(new HeldSockets())
  rmdirSync(file)
  await clock.advance(5000)
  expect(readFileSync(file, 'utf8')).toContain(`http://${first}`)
})
