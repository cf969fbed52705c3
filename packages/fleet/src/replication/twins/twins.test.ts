import { createTargetList, findFront, makeProbeTarget, packDetails, TargetState } from '@windrose/health'
import { SILENCE_MS } from '@windrose/system'
import { recallDown } from '../../state/recall-down.ts'
import { TCP } from '../../testing/fleet.ts'
import { packMarks } from '../entries/passive-marks.ts'
import { toPublishedChecks } from '../entries/published-checks.ts'
import { VotesWriter } from '../keyed/keyed-votes.ts'
import { TargetPublisher } from '../keyed/wanted-targets.ts'
import { Peers, packedStates } from '../peers.ts'
import { LentVotes } from './lent-votes.ts'
import { NO_TWINS } from './twin-targets.ts'

const { none, up, down } = TargetState
const SLOW = { ...TCP, intervalMs: 10_000 }
const targetOf = (check, host = 1) => makeProbeTarget(`192.0.2.${host}`, 'ipv4', check)
const listOf = (targets) => createTargetList(targets.map(({ id }) => id))
const inOrder = (targets) => listOf(targets).ids.map((id) => targets.find((target) => target.id === id))

/** The entry of a process that knows nothing of twins. `stateOf` and `detailOf` take a target. */
function entryOf(targets, stateOf, { kind = 'server', detailOf = () => undefined, ...body } = {}) {
  const list = listOf(targets)
  const sorted = inOrder(targets)
  const parts = new Map([
    ['checks', { body: JSON.parse(JSON.stringify(toPublishedChecks(list, sorted))) }],
    ['detail', { body: { [list.hash]: packDetails(sorted.map(detailOf)) } }],
  ])
  const words = packedStates(list, Uint8Array.from(sorted, stateOf))
  const writer = { key: `${kind}:ams/one`, kind, vantage: 'ams', name: 'one', start: 1, incarnation: 1 }
  return { ...writer, receivedAt: 0, body: { words, ...body }, parts, versions: new Map() }
}

/** A server with these targets that has received some entries. */
function open(targets, ...entries) {
  const received = new Map(entries.map((entry) => [entry.key, entry]))
  const peers = new Peers(() => received)
  const list = listOf(targets)
  peers.setList(list, list, inOrder(targets))
  const statesAt = (now = 0) => {
    const [peer] = peers.all(now)
    return peer && targets.map(({ id }) => peer.states[list.ids.indexOf(id)])
  }
  return { peers, list, received, statesAt }
}

describe('the vote of a server that has a target only with another check', () => {
  test.each([
    ['counts for another timing', SLOW, down],
    ['counts for another timing and name', { ...SLOW, name: 'other' }, down],
    ['counts for other vantages', { ...TCP, vantages: 'all' }, down],
    ['does not count for another probe', { ...SLOW, port: 81 }, none],
  ])('%s', (_, check, state) => {
    const entry = entryOf([targetOf(check), targetOf(check, 3)], () => down)
    expect(open([targetOf(TCP), targetOf(TCP, 2)], entry).statesAt()).toEqual([state, none])
  })

  test('goes to the check of the same name, if several send the same probe', () => {
    const [a, b] = ['a', 'b'].map((name, i) => ({ ...TCP, name, fall: 5 + i }))
    const theirs = [a, b].map((check) => targetOf({ ...check, intervalMs: 10_000 }))
    const entry = entryOf(theirs, ({ check }) => (check.name === 'a' ? up : down))
    expect(open([targetOf(a), targetOf(b)], entry).statesAt()).toEqual([up, down])
  })

  test('is not taken from a check that both servers have', () => {
    const both = [targetOf(TCP), targetOf({ ...SLOW, name: 'slow' })]
    const entry = entryOf([...both, targetOf({ ...TCP, name: 'more', port: 81 })], ({ check }) =>
      check === TCP ? down : none,
    )
    expect(open(both, entry).statesAt()).toEqual([down, none])
  })

  test('brings its reason, its mark and its scores', () => {
    const ours = targetOf(TCP)
    const theirs = targetOf(SLOW)
    const findingsOn = ({ id }) => ({ counted: { failed: [id] }, early: { [id]: 40 }, sampled: { [id]: [9, 4] } })
    const entry = entryOf([theirs], () => down, {
      ...findingsOn(theirs),
      counted: { failed: [theirs.id], passed: [] },
      passive: packMarks([listOf([theirs])], new Set([theirs.id])),
      detailOf: () => ({ isUp: false, reason: 'status 503', failedPercent: 40 }),
    })
    const { peers } = open([ours], entry)
    const [{ body, passive }] = peers.all(0)
    expect(body).toMatchObject({ ...findingsOn(ours), counted: { failed: [theirs.id, ours.id] } })
    expect([passive.has(ours.id), peers.details(entry.key)(0).reason]).toEqual([true, 'status 503'])
    expect(peers.unreliable(entry.key)).toContain(ours.id)
  })

  test('counts only as "up" while its timing is on trial', () => {
    const entry = entryOf([targetOf(SLOW), targetOf(SLOW, 2)], ({ address }) => (address.endsWith('1') ? up : down), {
      onTrial: true,
    })
    expect(open([targetOf(TCP), targetOf(TCP, 2)], entry).statesAt()).toEqual([up, none])
  })

  test('counts for the endpoint of a source', () => {
    const ours = targetOf(TCP)
    const theirs = targetOf(SLOW)
    const entry = entryOf([], () => none)
    const replicator = {
      publishPart(name, body) {
        entry.versions.set(name, 1)
        entry.parts.set(name, { body, part: 1, incarnation: 1 })
      },
    }
    new TargetPublisher(replicator).set([theirs])
    const prober = { states: () => Uint8Array.of(down), detail: () => ({ isUp: false, reason: 'refused' }) }
    new VotesWriter(replicator, prober).publish({ ids: [theirs.id] }, 0)
    const peers = new Peers(() => new Map([[entry.key, entry]]))
    peers.setList({ ids: [ours.id] }, listOf([]), [ours])
    expect([[...peers.all(0)[0].states], peers.details(entry.key)(0).reason]).toEqual([[down], 'refused'])
  })

  test('is not lost among checks that make no sense', () => {
    const entry = entryOf([targetOf(SLOW)], () => up)
    const deep = JSON.parse(`{"intervalMs":${'['.repeat(100_000)}${']'.repeat(100_000)}}`)
    entry.parts.get('checks').body.checks.push(null, 7, [], { type: 'tcp', intervalMs: 'soon' }, deep)
    expect(open([targetOf(TCP)], entry).statesAt()).toEqual([up])
  })
})

describe('an agent', () => {
  const ours = [targetOf(TCP)]
  const former = [targetOf(SLOW)]
  const agent = (targets, state, more) => ({ ...entryOf(targets, () => state, { kind: 'agent' }), ...more })

  test('is heard in the list of the process before this one, and until it has probed the new list', () => {
    const { peers, received, statesAt } = open(ours, agent(former, up))
    peers.recall(entryOf(former, () => none).parts.get('checks').body)
    expect(statesAt()).toEqual([up])
    received.set('agent:ams/one', agent(ours, none, { receivedAt: 1000 }))
    expect([statesAt(1000), statesAt(SILENCE_MS)]).toEqual([[up], [none]])
  })

  test('that was stopped votes for as long as a silent one would', () => {
    const { received, statesAt } = open(ours, agent(ours, up))
    statesAt()
    received.set('agent:ams/one', agent(ours, none, { receivedAt: 1000, body: { left: true } }))
    expect([statesAt(SILENCE_MS - 1), statesAt(SILENCE_MS)]).toEqual([[up], undefined])
  })
})

describe('the votes that a server lends', () => {
  function lend(isOnTrial) {
    const ours = targetOf(TCP)
    const theirs = [targetOf(SLOW), targetOf(SLOW, 2)]
    const { peers, list } = open(
      [ours],
      entryOf(theirs, () => up),
    )
    peers.all(0)
    const own = { states: () => Uint8Array.of(down), detail: (id) => id, early: () => ({ [ours.id]: 40 }) }
    const lent = new LentVotes(own)
    const verdicts = { hasTrial: isOnTrial, isOnTrial: () => isOnTrial, memoryOf: () => ({ verdict: up }) }
    lent.update({ list, common: list, targets: [ours], endpointsOf: [[{ id: 'web' }]] }, peers, verdicts)
    const [, other] = lent.lists
    return { lent, ours, theirs, states: theirs.map(({ id }) => lent.states(other)[other.ids.indexOf(id)]) }
  }

  test('stand in the list of the other server, and under its ids', () => {
    const { lent, ours, theirs, states } = lend(false)
    expect([states, lent.lists[1].hash]).toEqual([[down, none], listOf(theirs).hash])
    expect(theirs.map(({ id }) => lent.detail(id))).toEqual([ours.id, undefined])
    expect(lent.findings().early).toEqual({ [ours.id]: 40, [theirs[0].id]: 40 })
  })

  test('have no "down" of a timing on trial', () => {
    const { lent, states } = lend(true)
    expect([states, lent.isWithholding]).toEqual([[none, none], true])
  })
})

test('a server votes on a front also in the list of one that lacks its applications', () => {
  const application = makeProbeTarget('192.0.2.1', 'ipv4', { ...TCP, application: 'shop' })
  const targets = [application, findFront(application)]
  const list = listOf(targets)
  const theirs = listOf(targets.slice(1))
  const lent = new LentVotes({ states: () => Uint8Array.from(list.ids, (id) => (id === application.id ? down : up)) })
  lent.update({ list, common: list, targets }, { twins: NO_TWINS, published: [list, theirs] }, { hasTrial: false })
  expect([lent.lists, [...lent.states(theirs)]]).toEqual([[list, theirs], [up]])
})

test('after a start with another timing, only the targets of dead endpoints begin as down', () => {
  const MEMORIES = { dead: { verdict: down }, well: { verdict: up }, passive: { verdict: down, passive: 'now' } }
  const users = [['dead'], ['dead', 'well'], ['passive'], [], ['dead']]
  const targets = users.map((_, i) => targetOf(TCP, i))
  const index = { list: listOf(targets), targets, endpointsOf: users.map((ids) => ids.map((id) => ({ id }))) }
  // This server has never reached the last address.
  const seenUp = targets.slice(0, -1).map(({ address }) => address)
  const recall = (id) => recallDown({ seenUp, down: [id] }, index, { memoryOf: (row) => MEMORIES[row] }).down
  expect([recall('vanished'), recall(targets[1].id)]).toEqual([['vanished', targets[0].id], [targets[1].id]])
})
