import { DoubtExchange } from './doubt-exchange.ts'

function open() {
  const prober = { own: [], hearDoubts: jest.fn(), takeTurn: jest.fn(), takeDoubts: () => prober.own.splice(0) }
  return { prober, exchange: new DoubtExchange('fra', prober) }
}

test('a doubt is sent at once, and stays in the beats for two seconds', () => {
  const { prober, exchange } = open()
  prober.own.push('a')
  expect([0, 1999, 2000].map((now) => exchange.tell(now))).toEqual([
    { fields: { doubts: ['a'] }, isUrgent: true },
    { fields: { doubts: ['a'] }, isUrgent: false },
    { fields: {}, isUrgent: false },
  ])
})

test('each doubt of another process is heard once, and again after it has ended', () => {
  const { prober, exchange } = open()
  for (const doubts of [['a'], ['a', 'b'], ['a', 'b'], undefined, ['a']])
    exchange.hear([{ key: 'x', body: { doubts } }])
  expect(prober.hearDoubts.mock.calls).toEqual([[['a']], [['b']], [['a']]])
})

test('doubts of a wrong type, or more than 32, are left out', () => {
  const { prober, exchange } = open()
  const many = Array.from({ length: 1000 }, (_, i) => `t${i}`)
  const bodies = [null, 'text', { doubts: 'a' }, { doubts: [1, null, {}] }, { doubts: many }]
  exchange.hear(bodies.map((body, i) => ({ key: `x${i}`, body })))
  expect(prober.hearDoubts.mock.calls).toEqual([[many.slice(0, 32)]])
})

test('an agent takes its turn by the first server that is heard and names places', () => {
  const { prober, exchange } = open()
  const servers = [
    { key: 'server:d', receivedAt: 100_000, body: { places: ['zrh'] } },
    { key: 'server:c', receivedAt: 99_000, body: { places: ['ams', 'iad'] } },
    { key: 'server:b', receivedAt: 100_000, body: {} },
    { key: 'server:a', receivedAt: 0, body: { places: ['fra'] } },
  ]
  exchange.followTurns(servers, 100_000)
  expect(prober.takeTurn.mock.calls).toEqual([[{ index: 1, of: 3 }]])
})

test('a beat has only the latest 32 doubts', () => {
  const { prober, exchange } = open()
  const many = Array.from({ length: 40 }, (_, i) => `t${i}`)
  prober.own.push(...many)
  expect(exchange.tell(0).fields.doubts).toEqual(many.slice(8))
})

test('a suspicion displaces no doubt from a full beat', () => {
  const { prober, exchange } = open()
  const many = Array.from({ length: 32 }, (_, i) => `t${i}`)
  prober.own.push(...many, '?a')
  expect(exchange.tell(0).fields.doubts).toEqual(many)
})

test('an agent keeps its turn while it hears no server', () => {
  const { prober, exchange } = open()
  exchange.followTurns([{ key: 'server:a', receivedAt: 0, body: { places: ['ams'] } }], 90_000)
  expect(prober.takeTurn).not.toHaveBeenCalled()
})

test('a server names each place once, in order, and at most a hundred', () => {
  const { exchange } = open()
  expect(exchange.takeTurn(['iad', 'fra', 'ams'])).toEqual(['ams', 'fra', 'iad'])
  expect(exchange.takeTurn(Array.from({ length: 200 }, (_, i) => `p${i}`))).toHaveLength(100)
})

test('a server asks its own prober and the agents for the samples of at most 200 targets, once in each beat', () => {
  const server = open()
  const agent = open()
  const wanted = Array.from({ length: 201 }, (_, i) => `t${i}`)
  const told = [0, 1999, 2000].map((now) => server.exchange.tell(now, { compared: wanted }))
  for (const body of [told[0].fields, told[0].fields, { compared: wanted }]) agent.exchange.hearRequests([{ body }])
  expect(told.map(({ isUrgent }) => isUrgent)).toEqual([true, false, false])
  for (const { prober } of [server, agent])
    expect(prober.hearDoubts.mock.calls).toEqual(Array(2).fill([wanted.slice(0, 200).map((id) => `!${id}`)]))
})

test('a server names at most 500 targets that a manual failover waits for, to its own prober and to the agents', () => {
  const server = open()
  const agent = open()
  const awaited = Array.from({ length: 501 }, (_, i) => `t${i}`)
  const { fields, isUrgent } = server.exchange.tell(0, { awaited })
  agent.exchange.hearRequests([{ body: fields }])
  expect(isUrgent).toBe(true)
  for (const { prober } of [server, agent])
    expect(prober.hearDoubts.mock.calls).toEqual([[awaited.slice(0, 500).map((id) => `>${id}`)]])
})

test('a doubt cannot ask for the probes of a comparison or a failover, which have no budget for each target', () => {
  const { prober, exchange } = open()
  exchange.hear([{ key: 'x', body: { doubts: ['!a', '>a'], compared: ['a'], awaited: ['a'] } }])
  expect(prober.hearDoubts).not.toHaveBeenCalled()
})
