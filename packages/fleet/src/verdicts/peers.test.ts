import { listTargets, SILENCE_MS, TargetState } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { Peers, packedStates } from './peers.ts'

test('a process that falls silent is reported as lost, but not one that was stopped', () => {
  const agent = (name: string, body: object): PeerEntry => {
    const entry = { key: `agent:eu/${name}`, start: 1, receivedAt: 0, body, parts: new Map(), versions: new Map() }
    return { kind: 'agent', vantage: 'eu', name, ...entry } as unknown as PeerEntry
  }
  const received = new Map([agent('lost', {}), agent('stopped', { left: true })].map((one) => [one.name, one]))
  const known = new Peers(() => received).all(60_000)
  expect(known.map(({ name, isAlive }) => [name, isAlive])).toEqual([['lost', false]])
})

describe('a peer whose beat names a list of targets that has not arrived', () => {
  const { none, up, down } = TargetState
  const [known, unknown] = [listTargets(['a', 'b']), listTargets(['a', 'b', 'c'])]
  const received = new Map()
  let peers: Peers
  const hear = (now, list, start = 1) => {
    const body = { words: packedStates(list, Uint8Array.of(down, up, up).subarray(0, list.ids.length)) }
    const writer = { key: 'server:ams/ns1', kind: 'server', vantage: 'ams', name: 'ns1', start }
    received.set(writer.key, { ...writer, receivedAt: now, body, parts: new Map(), versions: new Map() })
    return [...peers.all(now)[0].states]
  }
  beforeEach(() => {
    peers = new Peers(() => received)
    peers.setList(known, known)
    hear(0, known)
  })

  test('keeps its last votes for as long as a silent peer would', () => {
    expect(hear(SILENCE_MS - 1, unknown)).toEqual([down, up])
    expect(hear(SILENCE_MS, unknown)).toEqual([none, none])
  })

  test('keeps its votes on the right targets when the list of this server changes too', () => {
    const own = listTargets(['0', 'a', 'b'])
    peers.setList(own, own)
    expect(hear(1000, unknown)).toEqual([none, down, up])
  })

  test('does not keep the votes of its previous process', () => {
    expect(hear(1000, unknown, 2)).toEqual([none, none])
  })
})
