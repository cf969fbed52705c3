import { createTargetList, findFront, makeProbeTarget, packDetails, TargetState } from '@windrose/health'
import type { PeerEntry } from '@windrose/store'
import { SILENCE_MS } from '@windrose/system'
import { TCP } from '../testing/fleet.ts'
import { Peers, packedStates } from './peers.ts'

test('a process that falls silent is reported as lost, but not one that was stopped', () => {
  const agent = (name: string, body: object): PeerEntry => {
    const entry = { key: `agent:eu/${name}`, start: 1, receivedAt: 0, body, parts: new Map(), versions: new Map() }
    return { kind: 'agent', vantage: 'eu', name, ...entry } as unknown as PeerEntry
  }
  const received = new Map([agent('lost', {}), agent('stopped', { left: true })].map((peer) => [peer.name, peer]))
  const known = new Peers(() => received).all(60_000)
  expect(known.map(({ name, isAlive }) => [name, isAlive])).toEqual([['lost', false]])
})

describe('a peer whose beat names a list of targets that has not arrived', () => {
  const { none, up, down } = TargetState
  const known = createTargetList(['a', 'b'])
  const unknown = createTargetList(['a', 'b', 'c'])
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
    const own = createTargetList(['0', 'a', 'b'])
    peers.setList(own, own)
    expect(hear(1000, unknown)).toEqual([none, down, up])
  })

  test('does not keep the votes of its previous process', () => {
    expect(hear(1000, unknown, 2)).toEqual([none, none])
  })
})

describe('a server with other targets', () => {
  const { none, up, down } = TargetState
  const targetsOf = (...hosts) => hosts.map((host) => makeProbeTarget(`192.0.2.${host}`, 'ipv4', TCP))
  const listOf = (...hosts) => createTargetList(targetsOf(...hosts).map(({ id }) => id))

  /** It has written the results and reasons for one list. This server has had the `own` lists, one after the other. */
  function hear(list, ...own) {
    const words = packedStates(list, Uint8Array.of(down, up))
    const details = packDetails(list.ids.map((id) => ({ isUp: id !== list.ids[0], reason: `about ${id}` })))
    const parts = new Map([['detail', { body: { [list.hash]: details } }]])
    const entry = {
      key: 'server:ams/ns1',
      kind: 'server',
      vantage: 'ams',
      name: 'ns1',
      start: 1,
      receivedAt: 0,
      body: { words },
      parts,
      versions: new Map(),
    }
    const peers = new Peers(() => new Map([[entry.key, entry]]))
    for (const list of own) peers.setList(list, list)
    const states = [...peers.all(0)[0].states]
    return { states, isUp: states.map((_, position) => peers.details(entry.key)(position)?.isUp) }
  }

  test('has its results and reasons read for the targets that both have', () => {
    const old = listOf(2, 3)
    const present = listOf(1, 2, 3)
    const inOrder = (...values) => present.ids.map((id) => values[old.ids.indexOf(id) + 1])
    expect(hear(old, old, present)).toEqual({ states: inOrder(none, down, up), isUp: inOrder(undefined, false, true) })
  })

  test('is understood while its list is one of the last four that this server had before', () => {
    const old = listOf(1, 2)
    const isHeardAfter = (length) =>
      hear(old, old, ...Array.from({ length }, (_, i) => listOf(1, 2, 10 + i))).states.includes(down)
    expect([isHeardAfter(4), isHeardAfter(5)]).toEqual([true, false])
  })
})

test('a process that lacks the target of an application votes by its front', () => {
  const { up, down } = TargetState
  const [blog, shop] = ['blog', 'shop'].map((application) =>
    makeProbeTarget('192.0.2.1', 'ipv4', { ...TCP, application }),
  )
  const front = findFront(shop)
  const theirs = createTargetList([front.id, blog.id])
  const ours = createTargetList([front.id, blog.id, shop.id])
  const states = Uint8Array.from(theirs.ids, (id) => (id === blog.id ? down : up))
  const details = packDetails(theirs.ids.map((id) => ({ isUp: id === front.id, reason: id })))
  const body = { words: packedStates(theirs, states), early: { [front.id]: 50 } }
  const parts = new Map([['detail', { body: { [theirs.hash]: details } }]])
  const entry = { key: 'agent:ams/a', kind: 'agent', vantage: 'ams', name: 'a', start: 1, receivedAt: 0, body, parts }
  const peers = new Peers(() => new Map([[entry.key, { ...entry, versions: new Map() }]]))
  const targets = ours.ids.map((id) => [front, blog, shop].find((target) => target.id === id))
  peers.setList(theirs, theirs)
  peers.setList(ours, ours, targets)
  const [peer] = peers.all(0)
  const read = ({ id }) => {
    const position = ours.ids.indexOf(id)
    return [peer.states[position], peers.details(entry.key)(position).reason, peer.body.early[id]]
  }
  expect([read(blog), read(shop)]).toEqual([
    [down, blog.id, undefined],
    [up, front.id, 50],
  ])
})
