import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { passTogether, TestServer } from '../testing/fleet.ts'

/** A server that starts beside the entry of another, which has seen this. */
async function startBeside(...seen) {
  const memory = new SharedMemory()
  const other = new TestServer('ns2', [memory])
  other.see(...seen)
  await other.pass(10)
  const server = new TestServer('ns1', [memory])
  server.see('up', 'up')
  await server.pass(2)
  return { server, other }
}

test.each([
  ['down up', true],
  ['up up', false],
  ['failing none', false],
])('a server that finds the entry "%s" of another waits for its next beat: %s', async (seen, waits) => {
  expect((await startBeside(...seen.split(' '))).server.fleet.expectsDissent).toBe(waits)
})

test('a server waits for one that disagrees until that writes again, or has missed a beat', async () => {
  const heard = await startBeside('down', 'up')
  const silent = await startBeside('down', 'up')
  await passTogether(2, heard.other, heard.server)
  await silent.server.pass(2)
  expect([heard, silent].map(({ server }) => server.fleet.expectsDissent)).toEqual([false, true])
  silent.server.stepAfter(1000)
  expect(silent.server.fleet.expectsDissent).toBe(false)
})

test('a server has seen health from its first result on', () => {
  const server = new TestServer('ns1', [])
  server.see()
  expect(server.fleet.hasSeenHealth).toBe(false)
  server.see('none')
  server.sees.clear()
  server.see()
  expect(server.fleet.hasSeenHealth).toBe(true)
})

test.each([
  ['only recalls', true, 'up up'],
  ['has confirmed by a probe', false, 'down up'],
])(
  'a "down" that a starting server %s, against its saved verdict, gives the right verdict',
  async (_, isRecalling, verdicts) => {
    const before = new TestServer('ns1', [])
    before.see('up', 'up')
    await before.pass(10)
    const server = Object.assign(new TestServer('ns1', [new SharedMemory()], { saved: before.fleet.state }), {
      isRecalling,
    })
    server.see('down', 'up')
    expect(server.verdicts()).toBe(verdicts)
    await server.pass(10)
    expect(server.verdicts()).toBe('down up')
  },
)
