import { packDetails } from '@windrose/health'
import fc from 'fast-check'
import { MemoryStore, SharedMemory } from '../../../../store/src/testing/memory-store.ts'
import { EPOCH, passTogether, TestServer } from '../../testing/fleet.ts'
import { createReporter } from '../../verdicts/endpoint-report.ts'
import { packedStates } from '../peers.ts'

const SETTINGS = { sites: ['ams', 'ord'], capacity: 100, isReported: true }

/** The path of every value inside a JSON value. */
function waysIn(value: unknown, way: readonly string[] = []): readonly (readonly string[])[] {
  const inside = typeof value === 'object' && value !== null ? Object.entries(value) : []
  return [way, ...inside.flatMap(([key, member]) => waysIn(member, [...way, key]))]
}

function replaced(value: unknown, [key, ...way]: readonly string[], by: unknown): unknown {
  if (key === undefined) return by
  const copy: Record<string, unknown> = Array.isArray(value) ? ([...value] as never) : { ...(value as object) }
  copy[key] = replaced(copy[key], way, by)
  return copy
}

// JSON may contain numbers that are parsed as Infinity.
const garbage = fc.oneof(
  fc.jsonValue(),
  fc.constantFrom(null, [null], [1], { x: [1] }, -1, 'x', '1e999', 'constructor', { toString: 1 }),
)

async function startWorld() {
  const memory = new SharedMemory()
  const servers = [new TestServer('ams', [memory], SETTINGS), new TestServer('ord', [memory], SETTINGS)] as const
  for (const server of servers) {
    server.loads = { ams: 10, ord: 10 }
    server.see('up', 'up')
  }
  await passTogether(20, ...servers)
  const store = new MemoryStore(memory)
  let beat = 1
  const put = (key: string, entry: object) =>
    memory.values.set(key, Buffer.from(JSON.stringify({ format: 1, ...entry }).replaceAll('"1e999"', '1e999')))
  return {
    server: servers[0],
    read: (key: string): unknown => JSON.parse(Buffer.from(memory.values.get(key)!).toString()).body,
    /** Writes to the store like another process. */
    write: (name: string, { body, ...parts }: Readonly<Record<string, unknown>>): void => {
      beat++
      for (const [part, published] of Object.entries(parts))
        put(`${name}:${part}`, { life: 1, part: beat, body: published })
      const versions = Object.fromEntries(Object.keys(parts).map((part) => [part, beat]))
      put(name, { life: 1, beat, start: 5, parts: versions, body })
      store.hint(name)
    },
  }
}

test('a server still decides and reports, whatever the entry of another process contains', async () => {
  const { server, read, write } = await startWorld()
  const { list } = server.fleet.endpointIndex
  const details = list.ids.map(() => ({ isUp: true, reason: 'connected', latencyMs: 5, load: { figure: 10 } }))
  const agent = { cut: false, words: packedStates(list, Uint8Array.of(1, 1)), version: '1' }
  const override = {
    id: 'o',
    target: { kind: 'service', service: 'x' },
    action: 'drain',
    reason: '',
    author: '',
    createdAt: 0,
  }
  const parts = ['checks', 'detail', 'overrides', 'pushes'].map((part) => [part, read(`server:ord/ord:${part}`)])
  const entries = [
    { name: 'agent:sin/rogue', published: { body: agent, detail: { [list.hash]: packDetails(details) } } },
    {
      name: 'server:sin/rogue',
      published: {
        body: read('server:ams/ams'),
        ...Object.fromEntries(parts),
        overrides: { made: [override], cleared: [{ id: 'p', by: '', at: 0 }] },
      },
    },
  ]
  const damage = fc.record({ entry: fc.constantFrom(...entries), place: fc.nat(), by: garbage })
  await fc.assert(
    fc.property(damage, async ({ entry: { name, published }, place, by }) => {
      const ways = waysIn(published).filter(({ length }) => length > 0)
      write(name, replaced(published, ways[place % ways.length]!, by) as Readonly<Record<string, unknown>>)
      await server.pass(2)
      const reasons = server.fleet.endpointIndex.endpoints.map(
        (endpoint) => createReporter(server.fleet)(endpoint).reason,
      )
      expect(reasons).toEqual([expect.any(String), expect.any(String)])
      expect(server.verdicts()).toMatch(/^up\S* up\S*$/)
    }),
    { numRuns: 100 },
  )
})

test('a server ignores invalid shares of the server that decides on load, and takes over from it', async () => {
  const { server, read, write } = await startWorld()
  const body = read('server:ams/ams') as object
  const { shares } = body as { readonly shares: { readonly sites: { readonly ams: object } } }
  const sharesOf = (ams: object) => ({ ...shares, sites: { ...shares.sites, ams } })
  const decide = async (published: object) => {
    write('server:sin/aaa', { body: { ...body, shares: published } })
    await server.pass(2)
  }
  await decide(shares)
  await decide(sharesOf({ ...shares.sites.ams, keeps: 0.75 }))
  expect(server.kept).toBeCloseTo(0.75, 4)
  expect(server.fleet.capacity.published.shares).toBeUndefined()
  for (const keeps of [1.5, -0.5, '0.5', null]) await decide(sharesOf({ ...shares.sites.ams, keeps }))
  await decide(sharesOf({ keeps: 0.5, takes: 1 }))
  expect(server.kept).toBeCloseTo(0.75, 4)
  expect(server.fleet.capacity.published.shares).toBeDefined()
})

test('a server takes overrides and ACME records from other servers, but not from agents', async () => {
  const { server, read, write } = await startWorld()
  const made = { author: '', createdAt: EPOCH, expiresAt: EPOCH + 3_600_000 }
  const partsOf = (id: string) => ({
    overrides: { made: [{ ...made, id, target: { kind: 'site', site: 'ams' }, action: 'drain', reason: '' }] },
    challenges: { made: [{ ...made, id, name: '_acme-challenge.example.', value: id }] },
  })
  write('agent:sin/probe', { body: { cut: false, words: {}, version: '1' }, ...partsOf('agent') })
  write('server:sin/ns', { body: read('server:ord/ord'), ...partsOf('server') })
  await server.pass(4)
  expect([...server.fleet.replication.replicator.received.get('agent:sin/probe')!.parts.keys()]).toEqual([
    'overrides',
    'challenges',
  ])
  expect(server.fleet.overrides.inForce.map(({ id }) => id)).toEqual(['server'])
  expect(server.fleet.challenges.inForce.map(({ id }) => id)).toEqual(['server'])
})
