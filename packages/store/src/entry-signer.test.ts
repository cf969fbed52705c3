import { generateKeyPairSync, type KeyObject } from 'node:crypto'
import type { FleetKeys } from '@windrose/system'
import { SILENCE_MS } from '@windrose/system'
import { AMS, ORD, PROBE, type Process, World } from './testing/world.ts'

let world: World
let trusted: Map<string, readonly KeyObject[]>
const privateKeys = new Map<string, KeyObject>()

/** Gives a member an additional key. */
function makeKey(key: string): void {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519')
  privateKeys.set(key, privateKey)
  trusted = new Map([...trusted, [key, [...(trusted.get(key) ?? []), publicKey]]])
}

beforeEach(() => {
  world = new World()
  trusted = new Map()
  for (const key of [AMS, ORD, PROBE]) makeKey(key)
})

function start(key: string, signer = key): Process {
  const trust = (): FleetKeys => trusted
  return world.start(key, { trust, sign: () => privateKeys.get(signer) })
}

const isAlive = (process: Process, key: string) =>
  world.now - (process.entryOf(key)?.receivedAt ?? -Infinity) < SILENCE_MS

describe('with keys', () => {
  test('members accept the entries of each other, parts included', async () => {
    const a = start(AMS)
    const b = start(ORD)
    const probe = start(PROBE)
    a.replicator.publish({ who: 'a' })
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(3, a, b, probe)
    expect([...b.replicator.received.keys()].sort()).toEqual([PROBE, AMS])
    for (const process of [b, probe]) {
      expect(process.entryOf(AMS)?.body).toEqual({ who: 'a' })
      expect(process.entryOf(AMS)?.parts.get('checks')?.body).toEqual({ list: 'one' })
    }
    expect([a, b, probe].flatMap(({ problems }) => problems)).toEqual([])
  })

  test.each([
    ['is not signed', AMS, undefined],
    ['is signed by an agent, which may not speak for a server', AMS, PROBE],
    ['claims another place', 'agent:ams/probe-1', PROBE],
  ])('an entry that %s is ignored', async (_, key, signer) => {
    const forger = signer === undefined ? world.start(key) : start(key, signer)
    const b = start(ORD)
    forger.replicator.publish({ who: 'forged' })
    await world.beats(3, forger, b)
    expect(b.entryOf(key)).toBeUndefined()
  })

  test('an entry is valid only under its own key and in its own namespace', async () => {
    const a = start(AMS)
    const b = start(ORD)
    const elsewhere = world.start(PROBE, { namespace: 'other', sign: () => privateKeys.get(PROBE) })
    a.replicator.publishPart('checks', { list: 'one' })
    a.replicator.publishPart('overrides', { drained: 'fra' })
    await world.beats(2, a, b, elsewhere)
    expect(b.entryOf(PROBE)).toBeUndefined()
    for (const { values } of world.memories) values.set(`${AMS}:checks`, values.get(`${AMS}:overrides`)!)
    const again = start(ORD)
    await world.beats(2, again)
    expect([...again.entryOf(AMS)!.parts.keys()]).toEqual(['overrides'])
    expect(again.problems).toContainEqual(expect.objectContaining({ event: 'entry_refused', key: `${AMS}:checks` }))
  })

  test('replayed entries and parts are ignored', async () => {
    const a = start(AMS)
    const b = start(ORD)
    a.replicator.publishPart('overrides', { drained: 'fra' })
    a.replicator.publish({ round: 1 })
    await world.beats(2, a, b)
    const old = new Map(world.memories[0]!.values)
    a.replicator.publishPart('overrides', {})
    a.replicator.publish({ round: 2 })
    await world.beats(2, a, b)
    for (let i = 0; i < 10; i++) {
      for (const { values } of world.memories)
        for (const [key, octets] of old) if (key.startsWith(AMS)) values.set(key, octets)
      await world.beats(1, b)
      expect(b.entryOf(AMS)).toMatchObject({ body: { round: 2 } })
      expect(b.entryOf(AMS)?.parts.get('overrides')?.body).toEqual({})
    }
    expect(isAlive(b, AMS)).toBe(false)
    for (const { values } of world.memories) {
      values.set(AMS, Buffer.from(b.replicator.memory().entries[AMS]!))
      values.set(`${AMS}:overrides`, old.get(`${AMS}:overrides`)!)
    }
    const again = start(ORD)
    await world.beats(2, again)
    expect(again.entryOf(AMS)).toMatchObject({ body: { round: 2 }, parts: new Map() })
  })

  test('a member that is removed from the file is forgotten', async () => {
    const a = start(AMS)
    const b = start(ORD)
    await world.beats(2, a, b)
    trusted.delete(AMS)
    await world.beats(5, a, b)
    expect(isAlive(b, AMS)).toBe(false)
    await world.beats(30, a, b)
    expect(b.replicator.received.has(AMS)).toBe(false)
  })

  test('a key can be changed while everything runs, without a gap in the entries of any member', async () => {
    const a = start(AMS)
    const b = start(ORD)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(3, a, b)
    const [old] = trusted.get(AMS)!
    const before = privateKeys.get(AMS)!
    makeKey(AMS)
    const after = privateKeys.get(AMS)!
    for (const [key, keys] of [
      [before, trusted.get(AMS)!],
      [after, trusted.get(AMS)!],
      [after, trusted.get(AMS)!.filter((key) => key !== old)],
    ] as const) {
      privateKeys.set(AMS, key)
      trusted = new Map([...trusted, [AMS, keys]])
      for (let i = 0; i < 5; i++) {
        await world.beats(1, a, b)
        expect(isAlive(b, AMS)).toBe(true)
      }
    }
    const newcomer = start(ORD)
    await world.beats(2, a, newcomer)
    expect(newcomer.entryOf(AMS)?.parts.get('checks')?.body).toEqual({ list: 'one' })
    privateKeys.set(AMS, before)
    await world.beats(6, a, b)
    expect(isAlive(b, AMS)).toBe(false)
  })

  test('a process that cannot verify its own entry does not repeat its parts with each urgent write', async () => {
    const a = start(AMS, ORD)
    a.replicator.publishPart('checks', { list: 'one' })
    await world.beats(2, a)
    const write = jest.spyOn(a.stores[0], 'write')
    for (let round = 0; round < 3; round++) {
      a.replicator.publish({ round }, true)
      await world.pass(100)
    }
    expect(write.mock.calls.flat(2).map(([key]) => key)).toEqual([AMS, AMS, AMS])
  })

  test('a process whose key the others do not know reports it', async () => {
    const a = start(AMS, ORD)
    await world.beats(1, a)
    expect(a.problems).toMatchObject([{ event: 'own_key_not_trusted', key: AMS }])
  })
})
