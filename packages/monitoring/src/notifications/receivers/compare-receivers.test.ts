import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { TestClock } from '../../../../system/src/testing/test-clock.ts'
import { compareReceivers, outlineReceivers, readOutlines } from './compare-receivers.ts'

const HOOK = { kind: 'url', format: 'json', url: 'http://127.0.0.1:1/a' }
const compare = (...lists: object[][]) =>
  compareReceivers(lists.map((list, i) => ({ id: `ns${i + 1}`, outlines: readOutlines(outlineReceivers(list)) })))

test('receivers are equal whatever their addresses and the order of their services', () => {
  const elsewhere = { ...HOOK, url: 'http://127.0.0.1:2/b' }
  expect(
    compare([HOOK, { ...HOOK, services: ['a', 'b'] }], [{ ...elsewhere, services: ['b', 'a'] }, elsewhere]),
  ).toEqual([])
})

test('another format, team or service is a note, also beyond the length of its text', () => {
  expect(compare([HOOK, { ...HOOK, team: 'shop' }], [HOOK, { ...HOOK, format: 'slack' }])).toMatchObject([
    { about: { team: 'shop' }, message: expect.stringContaining('of team shop is missing on ns2') },
    { message: expect.stringContaining('slack receiver for all services is missing on ns1') },
  ])
  expect(compare(...['b', 'c'].map((last) => [{ ...HOOK, services: ['a'.repeat(200), last] }]))).toHaveLength(2)
})

test('a server that publishes no receivers, malformed ones or too many causes no note', () => {
  const own = { id: 'ns1', outlines: outlineReceivers(Array(1001).fill(HOOK)) }
  expect(readOutlines(own.outlines)).toHaveLength(1000)
  for (const published of [undefined, [{ id: 1 }], Array(1001).fill({ id: 'a', text: 'a' })])
    expect(compareReceivers([own, { id: 'ns2', outlines: readOutlines(published) }])).toEqual([])
})

test('every server notes a receiver that one lacks, until that one is reloaded with it', async () => {
  const shared = { memory: new SharedMemory(), clock: new TestClock() }
  const config = `${CONFIG}notify: [{ url: "${HOOK.url}", services: [web] }]`
  const servers = [await openFixture(config, shared), await openFixture(CONFIG, { ...shared, name: 'ns2' })]
  const notes = async () => {
    await shared.clock.advance(15_000)
    return servers.map(({ fleet }) =>
      fleet.problems.listNotes('shown').filter(({ kind }) => kind === 'receivers_differ'),
    )
  }
  try {
    const message = 'the json receiver for web is missing on iad/ns2: add it to "notify" there'
    expect(await notes()).toMatchObject([[{ message }], [{ message }]])
    servers[1].writeConfig(config)
    await servers[1].reloader.reload('api')
    expect(await notes()).toEqual([[], []])
  } finally {
    for (const server of servers) await server.close()
  }
})
