import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const WITH_FILE = `${CONFIG}control: { tokens: tokens.yaml }\n`
const CI = { name: 'ci', role: 'operate', sha256: 'a'.repeat(64), sites: ['fra', 'iad'] }
const BOB = { name: 'bob', role: 'read', sha256: 'b'.repeat(64) }

let servers = []
afterEach(async () => {
  for (const server of servers) await server.close()
})

/** Resolves with a function that gives each server these tokens, and returns the tickets of both. */
async function openTwo(second = WITH_FILE) {
  const shared = { memory: new SharedMemory(), clock: new TestClock() }
  servers = [await openFixture(CONFIG, shared), await openFixture(CONFIG, { ...shared, name: 'ns2' })]
  for (const [i, server] of servers.entries()) {
    writeFileSync(join(server.directory, 'tokens.yaml'), '{}')
    server.writeConfig(i === 0 ? WITH_FILE : second)
    await server.reloader.reload('api')
  }
  return async (...lists) => {
    for (const [i, list] of lists.entries()) servers[i].tokens.set(list)
    await shared.clock.advance(15_000)
    return servers.map(({ fleet }) =>
      fleet.problems.listNotes('sent').flatMap(({ kind, message }) => (kind === 'tokens_differ' ? message : [])),
    )
  }
}

test('both servers report a token that one lacks, until that one has it', async () => {
  const give = await openTwo()
  const lacking = [
    expect.stringMatching(
      /^iad\/ns2 lacks the token ci of another server, or gives it other rights: run "windrose fleet sync"/,
    ),
  ]
  expect(await give([CI, BOB], [BOB])).toEqual([lacking, lacking])
  expect(await give([CI, BOB], [BOB, { ...CI, sites: ['iad', 'fra'] }])).toEqual([[], []])
})

test.each([{ sha256: 'c'.repeat(64) }, { role: 'read' }, { sites: ['fra'] }])(
  'a token of the same name with %j differs on both servers',
  async (other) => {
    const [first] = await (await openTwo())([CI], [{ ...CI, ...other }])
    expect(first).toHaveLength(2)
  },
)

test('an expired token is no difference', async () => {
  expect(await (await openTwo())([{ ...CI, expires: '1970-01-01T00:00:01Z' }], [])).toEqual([[], []])
})

test('a server without a file of tokens, or with more than 10,000, is not compared', async () => {
  expect(await (await openTwo(CONFIG))([CI], [])).toEqual([[], []])
  for (const server of servers) await server.close()
  const many = Array.from({ length: 10_001 }, (_, i) => ({ ...BOB, name: `t${i}` }))
  expect(await (await openTwo())(many, [CI])).toEqual([[], []])
})
