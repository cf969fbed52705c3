import { NO_MEMORY, TargetState } from '@windrose/health'
import { endWarmUp, followNewcomers } from './newcomers.ts'

/** One pool. Sources add the endpoints whose names begin with `new`. */
function indexOf(names, rampMs) {
  const endpoints = names
    .split(' ')
    .map((id, index) => ({ id, index, weight: id === 'idle' ? 0 : 1, standby: id === 'standby' }))
  return {
    endpoints,
    configuration: {
      health: { rampMs },
      services: [{ pools: [{ site: 0, endpoints }] }],
      endpoints: endpoints.map((endpoint) => ({ endpoint, service: 0, site: 0, isNew: endpoint.id.startsWith('new') })),
    },
  }
}

function play(lists, rampMs = 40_000) {
  const records = Object.fromEntries(
    lists
      .join(' ')
      .split(' ')
      .map((id) => [id, { id, memory: NO_MEMORY }]),
  )
  const configurations = lists.map((names) => indexOf(names, rampMs).configuration)
  const placed = configurations.map(({ endpoints }) =>
    endpoints.map((configured) => ({ configured, record: records[configured.endpoint.id] })),
  )
  const rowsOf = (some) => some.map(({ record }) => record)
  const ended = placed
    .slice(1)
    .map((are, i) => followNewcomers(configurations[i + 1], rowsOf(are), { were: placed[i], are }, 0))
  return {
    ramping: rowsOf(placed.at(-1)).flatMap(({ id, warmBefore }) => (warmBefore > 0 ? id : [])),
    ended: ended.at(-1),
  }
}

test.each([
  ['joins warm ones has a ramp', ['a', 'a new'], ['new'], []],
  ['the configuration adds has none', ['a', 'a b'], [], []],
  ['was there before has none', ['a new', 'new a'], [], []],
  ['joins only ones without clients has none', ['idle standby', 'idle standby new'], [], []],
  ['replaces all others at once has none', ['a b', 'new'], [], [0]],
  ['replaces ones without clients has a ramp', ['a idle standby', 'a new'], ['new'], []],
  ['replaces other new ones has a ramp', ['a', 'a new1 new2', 'a new3'], ['new3'], []],
  ['keeps half of the warm ones keeps its ramp', ['a b c d', 'a b c d new', 'a b new'], ['new'], []],
  ['keeps fewer loses its ramp', ['a b c', 'a b c new', 'a new'], [], [1]],
])('an endpoint that %s', (_, lists, ramping, ended) => {
  expect(play(lists)).toEqual({ ramping, ended })
})

test('without health.ramp no endpoint has one', () => {
  expect(play(['a', 'a new'], 0).ramping).toEqual([])
})

test('a newcomer is warm when its ramp is over, when it has fallen, or when the ramp is turned off', () => {
  const up = { ...NO_MEMORY, verdict: TargetState.up }
  const memories = {
    unknown: NO_MEMORY,
    warming: { ...up, turnedAt: 70_001 },
    warm: { ...up, turnedAt: 70_000 },
    fallen: { ...up, turnedAt: 99_000, fellAt: 98_000 },
  }
  const records = Object.entries(memories).map(([id, memory]) => ({ id, memory, warmBefore: 1 }))
  const leftWith = (rampMs) => {
    for (const record of records) endWarmUp(record, rampMs, 100_000)
    return records.flatMap(({ id, warmBefore }) => (warmBefore === undefined ? [] : id))
  }
  expect([leftWith(40_000), leftWith(0)]).toEqual([['unknown', 'warming'], []])
})
