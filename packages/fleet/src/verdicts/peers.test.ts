import type { PeerEntry } from '@windrose/store'
import { Peers } from './peers.ts'

test('a process that falls silent is reported as lost, but not one that was stopped', () => {
  const agent = (name: string, body: object): PeerEntry => {
    const entry = { key: `agent:eu/${name}`, start: 1, receivedAt: 0, body, parts: new Map(), versions: new Map() }
    return { kind: 'agent', vantage: 'eu', name, ...entry } as unknown as PeerEntry
  }
  const received = new Map([agent('lost', {}), agent('stopped', { left: true })].map((one) => [one.name, one]))
  const known = new Peers(() => received).all(60_000)
  expect(known.map(({ name, isAlive }) => [name, isAlive])).toEqual([['lost', false]])
})
