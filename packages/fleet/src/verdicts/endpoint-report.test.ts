import { TestServer } from '../testing/fleet.ts'
import { createReporter } from './endpoint-report.ts'

const reasonOf = ({ fleet }: TestServer) => createReporter(fleet)(fleet.endpointIndex.endpoints[0]!).reason

test.each([false, true])('a verdict without data says for how long, and counts on (cut off: %s)', async (isCut) => {
  const server = new TestServer('ns1', [])
  server.see('up', 'up')
  server.isCut = isCut
  server.sees.clear()
  server.see()
  await server.pass(20)
  expect(reasonOf(server)).toBe('stale: no data for 20 s')
  await server.pass(160)
  expect(reasonOf(server)).toBe('stale: no data for 3 min')
  server.isCut = false
  server.see('up', 'up')
  expect(reasonOf(server)).not.toContain('stale')
  server.see('none', 'none')
  await server.pass(4)
  expect(reasonOf(server)).toBe('stale: no data for 4 s (connection refused)')
})

test('an observed check is named while it fails, and the endpoint stays up', () => {
  const server = new TestServer('ns1', [], { observe: true })
  server.see('up', 'up')
  expect(reasonOf(server)).not.toContain('observed')
  server.see('down', 'up')
  expect(reasonOf(server)).toMatch(/; observed check tcp fails: \w/)
  expect(server.verdicts()).toBe('up up')
})
