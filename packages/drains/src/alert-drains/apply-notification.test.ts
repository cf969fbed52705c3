import { tidyAlertEnds, tidyOverrides } from '@windrose/fleet/replication/instructions/alert-versions'
import { PART_UPGRADES } from '@windrose/migrations'
import { EMPTY_SET, listInForce, mergeSets } from '@windrose/store'
import fc from 'fast-check'
import { applyNotification, reconcileDrains } from './apply-notification.ts'

const HOUR = 3_600_000
const FRA = { kind: 'site', site: 'fra' }
const alert = (name = 'A', start = 1000, end = start) => ({ key: name, name, summary: '', start, end })
const many = (count, from = 0) => Array.from({ length: count }, (_, i) => alert(`A${from + i}`))
const byId = (list) => new Map(list.map((entry) => [entry.id, entry]))
const merge = (set, more, timeMs) => tidyOverrides(mergeSets(set, more), timeMs)
function commit(set, { made, cleared }, timeMs) {
  return merge(set, { made: byId(made), cleared: byId(cleared.map(({ id, by, at }) => ({ id, by, at }))) }, timeMs)
}

function changeOf(set, timeMs, { firing = [], resolved = [], target = FRA, ...more }) {
  const notification = {
    author: 'am',
    forMs: 4 * HOUR,
    isWholeGroup: true,
    firing: new Map(firing.length > 0 ? [[`site:${target.site}`, { target, isConfigured: true, alerts: firing }]] : []),
    ends: new Map(resolved.map(({ key, end }) => [key, end])),
    ...more,
  }
  return applyNotification(set, notification, timeMs)
}
const notify = (set, timeMs, notification) => commit(set, changeOf(set, timeMs, notification), timeMs)
const fire = (set, timeMs, ...firing) => notify(set, timeMs, { firing: firing.length > 0 ? firing : [alert()] })
const resolve = (set, timeMs, ...resolved) => notify(set, timeMs, { resolved })
function hear(set, other, timeMs) {
  const both = merge(set, other, timeMs)
  return commit(both, reconcileDrains(both, timeMs), timeMs)
}
const undrain = (set, at) =>
  commit(set, { made: [], cleared: listInForce(set, at).map(({ id }) => ({ id, by: 'alice', at })) }, at)
const ends = (set, timeMs) => listInForce(set, timeMs).map(({ expiresAt }) => expiresAt / HOUR)
const reasons = (set, timeMs) => listInForce(set, timeMs).map(({ reason }) => reason)
const octets = ({ made, cleared }) => JSON.stringify([...made.values(), ...cleared.values()]).length

test('a drain expires unless its alert is repeated, and a repeat replaces it', () => {
  const first = fire(EMPTY_SET, 0)
  expect(fire(first, HOUR / 2)).toEqual(first)
  expect(ends(first, 4 * HOUR)).toEqual([])
  expect(ends(fire(fire(first, 2 * HOUR), 3 * HOUR), 3 * HOUR)).toEqual([7])
  expect(ends(fire(first, 5 * HOUR), 5 * HOUR)).toEqual([9])
})

test('an alert whose end was lost does not hold the drain that another one renews', () => {
  const renewed = fire(fire(EMPTY_SET, 0, alert('A'), alert('B')), 3 * HOUR, alert('B'))
  expect(ends(resolve(renewed, 3.5 * HOUR, alert('B')), 3.5 * HOUR)).toEqual([4])
  expect(ends(resolve(renewed, 5 * HOUR, alert('B')), 5 * HOUR)).toEqual([])
})

test('two servers that get the same alert make the same drain', () => {
  const both = mergeSets(fire(EMPTY_SET, 0), fire(EMPTY_SET, 50))
  expect(ends(both, 100)).toEqual([4])
  expect(ends(mergeSets(fire(both, 2 * HOUR), fire(both, 2 * HOUR + 50)), 3 * HOUR)).toEqual([6])
})

test('a late end does not end a later time of the alert, but a later end also ends an earlier time', () => {
  const twice = fire(fire(EMPTY_SET, 0), HOUR, alert('A', HOUR))
  expect(ends(resolve(twice, HOUR, alert('A', 1000, 2000)), HOUR)).toEqual([5])
  expect(ends(resolve(twice, 2 * HOUR, alert('A', HOUR, 2 * HOUR)), 2 * HOUR)).toEqual([])
})

test('an alert that fires on after its end drains again, unless an operator has cleared its drain', () => {
  const first = fire(EMPTY_SET, 0)
  expect(ends(fire(resolve(first, 2000, alert()), HOUR), HOUR)).toEqual([5])
  let cleared = undrain(first, 5000)
  expect(ends(fire(cleared, HOUR, alert('A', HOUR)), HOUR)).toEqual([5])
  for (const other of many(20)) cleared = resolve(fire(cleared, 6000, other), 6000, other)
  expect(ends(fire(cleared, HOUR), HOUR)).toEqual([])
})

describe('a group with more alerts than its drain knows', () => {
  const group = many(1200)
  const first = notify(EMPTY_SET, 5000, { firing: group })

  test('the target stays drained until the last alert of the group and of other groups is resolved', () => {
    let set = fire(first, 5000, alert('Other'))
    for (let from = 0; from < 1200; from += 150) {
      expect(ends(set, 6000)).toHaveLength(1)
      set = notify(set, 6000, { resolved: group.slice(from, from + 150), firing: group.slice(from + 150) })
    }
    expect(reasons(set, 6000)).toEqual(['alert Other'])
  })

  test('a repeat in another order changes nothing', () => {
    expect(changeOf(first, 6000, { firing: group.toReversed() }).made).toEqual([])
  })

  test('an undrain holds for all alerts of the group, and not for a later one or another group', () => {
    const cleared = undrain(first, 6000)
    expect(reasons(fire(cleared, HOUR, alert('Other')), HOUR)).toEqual(['alert Other'])
    expect(reasons(notify(cleared, HOUR, { firing: group }), HOUR)).toEqual([])
    expect(reasons(notify(cleared, HOUR, { firing: [...group, alert('B', HOUR)] }), HOUR)).toEqual(['alert B'])
  })

  test('a replica that is late does not drain again', () => {
    const { made, refused } = changeOf(notify(first, 6000, { resolved: group }), 7000, { firing: group })
    expect([made, refused.map(({ status, alerts }) => [status, alerts.length])]).toEqual([[], [[503, 1200]]])
  })

  test('a sender that resolves its alerts bit by bit holds the drain with up to 1,000', () => {
    const set = notify(EMPTY_SET, 0, { firing: group, isWholeGroup: false })
    expect(reasons(notify(set, 0, { resolved: group.slice(0, 999) }), 0)).toEqual(['alert A999'])
  })
})

test('migrated drains of single alerts stay until one is renewed, and end with their alerts', () => {
  const singles = ['A', 'B'].map((key) => ({
    ...{ id: `alert-${key}-${(1000).toString(36)}-1`, target: FRA, action: 'drain', reason: `alert ${key}` },
    ...{ author: 'am', createdAt: 0, expiresAt: 4 * HOUR },
  }))
  const migrated = (made) => ({ ...EMPTY_SET, made: byId(PART_UPGRADES.overrides[0]({ made }).made) })
  const both = fire(migrated(singles), 1)
  expect(reasons(both, 1)).toEqual(['alert A', 'alert B'])
  expect(reasons(fire(both, 2 * HOUR), 2 * HOUR)).toEqual(['alert A (and 1 more)'])
  expect(reasons(resolve(both, 2, alert()), 2)).toEqual(['alert B'])
  const set = migrated(singles.slice(0, 1))
  expect(reasons(fire(set, 2 * HOUR), 5 * HOUR)).toEqual(['alert A'])
  expect(reasons(resolve(set, 1, alert()), 1)).toEqual([])
  expect(reasons(fire(undrain(set, 1), 2 * HOUR), 2 * HOUR)).toEqual([])
})

test('an undrain on one side of a split ends the drain that the other side has renewed', () => {
  const first = fire(EMPTY_SET, 0)
  const renewed = fire(first, 2 * HOUR)
  const healed = hear(renewed, hear(undrain(first, HOUR), renewed, 2 * HOUR), 2 * HOUR)
  expect(reasons(fire(healed, 3 * HOUR), 3 * HOUR)).toEqual([])
})

test('servers that exchange their drains now and then end with one drain, of exactly the alerts that fire', async () => {
  const step = fc.record({ server: fc.nat(1), name: fc.constantFrom('A', 'B', 'C', 'D'), hears: fc.boolean() })
  await fc.assert(
    fc.property(fc.array(fc.array(step, { maxLength: 3 }), { maxLength: 20 }), (rounds) => {
      const sets = [EMPTY_SET, EMPTY_SET]
      const firing = new Map()
      let timeMs = 0
      const exchange = (to) => {
        sets[to] = hear(sets[to], sets[1 - to], timeMs)
      }
      for (const steps of rounds) {
        // An end reaches a server that has received the start.
        for (const { server, name, hears } of new Map(steps.map((step) => [step.name, step])).values()) {
          timeMs += 1000
          const known = firing.get(name)
          if (known === undefined) firing.set(name, alert(name, timeMs))
          else firing.delete(name)
          sets[server] = (known ? resolve : fire)(sets[server], timeMs, known ?? firing.get(name))
          if (hears) exchange(1 - server)
        }
        for (const to of [0, 1, 0, 1]) exchange(to)
        for (const set of sets) {
          const held = listInForce(set, timeMs).map(({ alerts }) => alerts.firing.map(({ name }) => name).sort())
          expect(held).toEqual(firing.size === 0 ? [] : [[...firing.keys()].sort()])
        }
      }
    }),
    { numRuns: 300 },
  )
})

test('an alert that flaps for ever is never refused, takes little room, and no server brings back an old drain', () => {
  const away = fire(EMPTY_SET, 0)
  let set = resolve(away, 0, alert())
  for (let i = 1; i <= 3000; i++) {
    const flapping = alert('A', 1000 * (i + 1))
    set = fire(set, i, flapping)
    expect(ends(set, i)).toHaveLength(1)
    set = resolve(set, i, flapping)
  }
  expect(octets(set)).toBeLessThan(5000)
  expect([reasons(hear(set, away, 3000), 3000), reasons(hear(away, set, 3000), 3000)]).toEqual([[], []])
  // A server that begins with an empty disk counts its versions from 1.
  expect(reasons(hear(set, fire(EMPTY_SET, 4000, alert('B')), 4000), 4000)).toEqual(['alert B'])
})

test('the ended drains of one caller push out only its own', () => {
  let set = notify(notify(EMPTY_SET, 0, { author: 'quiet', firing: [alert()] }), 0, {
    author: 'quiet',
    resolved: [alert()],
  })
  for (let round = 0; round < 5; round++) {
    const targets = many(1000, 1000 * round).map((firing) => {
      return [
        `site:${firing.name}`,
        { target: { kind: 'site', site: firing.name }, isConfigured: false, alerts: [firing] },
      ]
    })
    const timeMs = (round * HOUR) / 4
    const change = applyNotification(
      set,
      { author: 'am', forMs: HOUR, firing: new Map(targets), ends: new Map() },
      timeMs,
    )
    expect(change.made).toHaveLength(1000)
    set = notify(commit(set, change, timeMs), timeMs, { resolved: many(1000, 1000 * round) })
  }
  expect(octets(set)).toBeLessThan(1024 * 1024)
  expect([...set.made.values()].filter(({ author }) => author === 'quiet')).toHaveLength(1)
})

describe('a caller that fills its part', () => {
  /** One alert for each of so many pools. */
  function notifyPools(set, timeMs, count, { start = 1000, isConfigured = true, ...more } = {}) {
    const firing = many(count).map(({ name }) => {
      const target = { kind: 'pool', service: name, site: 'fra' }
      return [`${name}/fra`, { target, isConfigured, alerts: [alert(name, start)] }]
    })
    const notification = { author: 'am', forMs: 4 * HOUR, isWholeGroup: true, firing: new Map(firing), ends: new Map() }
    const { refused, ...made } = applyNotification(set, { ...notification, ...more }, timeMs)
    return { set: commit(set, made, timeMs), refused, made: made.made }
  }

  test('by flapping it takes neither the room of other callers nor that of operators', () => {
    let set = EMPTY_SET
    for (let i = 1; i <= 10; i++) {
      set = notifyPools(set, i * 60_000, 1000, { start: i * 60_000 }).set
      set = notify(set, i * 60_000, { resolved: many(1000).map(({ key }) => ({ key, end: i * 60_000 })) })
      expect(octets(set)).toBeLessThan(2 * 1024 * 1024)
    }
    expect(notifyPools(set, 600_000, 500, { author: 'other', isConfigured: false }).made).toHaveLength(500)
  })

  const { set: full, refused } = notifyPools(EMPTY_SET, 0, 4000)

  test('it cannot drain further pools, but a site, which a second group holds too', () => {
    expect(refused.at(-1)).toMatchObject({ status: 429, problem: expect.stringContaining('too many drains') })
    const both = fire(fire(full, 0, alert('X')), 0, alert('Y'))
    expect(reasons(resolve(both, 0, alert('X')), 0)).toContain('alert Y')
  })

  test('all its drains are renewed, also on a server that never gets the ends of the versions before', () => {
    const count = listInForce(full, 0).length
    const { set, made } = notifyPools(full, 2 * HOUR, 4000)
    expect(made).toHaveLength(count)
    expect(set.cleared.size).toBeLessThan(count)
    const received = merge(full, set, 2 * HOUR)
    expect([ends(received, 2 * HOUR), reconcileDrains(received, 2 * HOUR).made]).toEqual([Array(count).fill(6), []])
  })

  test('another alert of a group takes the place of a resolved one', () => {
    const firing = new Map([
      ['A0/fra', { target: { kind: 'pool', service: 'A0', site: 'fra' }, isConfigured: true, alerts: [alert('B')] }],
    ])
    const next = (ends) => applyNotification(full, { author: 'am', forMs: HOUR, firing, ends: new Map(ends) }, 1)
    expect(next([])).toMatchObject({ made: [], refused: [{ status: 429 }] })
    expect(next([['A0', 1000]])).toMatchObject({ made: [{ reason: 'alert B' }], refused: [] })
  })
})

test('an alert is refused if 1,000 others hold the drain of its target', () => {
  const set = notify(EMPTY_SET, 0, { firing: many(1000), isWholeGroup: false })
  expect(changeOf(set, 1, { firing: [alert('B')] }).refused).toMatchObject([{ status: 429, alerts: [{ name: 'B' }] }])
})

describe('when another server has got the end of an alert', () => {
  const known = new Map([['A', { end: 2000, createdAt: HOUR }]])
  const reconcile = (set, timeMs) => commit(set, reconcileDrains(set, timeMs, known), timeMs)
  const fireKnowing = (timeMs) => {
    const firing = new Map([['site:fra', { target: FRA, isConfigured: true, alerts: [alert()] }]])
    return applyNotification(EMPTY_SET, { author: 'am', forMs: HOUR, firing, ends: new Map() }, timeMs, known)
  }

  test('the alert no longer holds its drain, but others and a later one do', () => {
    expect(reasons(reconcile(fire(EMPTY_SET, 0), HOUR), HOUR)).toEqual([])
    expect(reasons(reconcile(fire(EMPTY_SET, 0, alert('A'), alert('B')), HOUR), HOUR)).toEqual(['alert B'])
    expect(reasons(reconcile(fire(EMPTY_SET, 0, alert('A', 2001)), HOUR), HOUR)).toEqual(['alert A'])
  })

  test('its start is refused as late for a moment, and after that drains again', () => {
    expect(fireKnowing(HOUR + 1000)).toMatchObject({ made: [], refused: [{ status: 503 }] })
    const again = commit(EMPTY_SET, fireKnowing(2 * HOUR), 2 * HOUR)
    expect(reasons(reconcile(again, 2 * HOUR), 2 * HOUR)).toEqual(['alert A'])
  })
})

test('servers keep the last end of each alert until it expires, and 2000 in all', () => {
  const end = (key, at, expiresAt = HOUR) => ({ id: `${key}-${at}`, key, end: at, author: 'am', expiresAt })
  const kept = (list) => [...tidyAlertEnds({ ...EMPTY_SET, made: byId(list) }, 10).made.keys()]
  expect(kept([end('A', 1), end('A', 2), end('B', 1, 10)])).toEqual(['A-2'])
  expect(kept(Array.from({ length: 2500 }, (_, i) => end(`A${i}`, i)))).toHaveLength(2000)
})
