import { text as readText } from 'node:stream/consumers'
import { COUNTER_CELLS, Counter } from '@windrose/nameserver'
import { STANDALONE_AGENT_METRICS } from '@windrose/server/agent/start-agent'
import { parseSnmp, parseSnmp6 } from '@windrose/server/host/metrics/kernel-metrics'
import { CONFIG, listMetrics, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { realClock } from '@windrose/system'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import type { Server } from '../server.ts'
import { type MetricSample, streamMetrics } from './format-metrics.ts'

const formatMetrics = (families) => readText(streamMetrics(families, realClock))

describe('the text', () => {
  test('the text has a HELP and a TYPE line for each metric, and its samples in order', async () => {
    const text = await formatMetrics([
      { name: 'a_total', type: 'counter', help: 'What it is.', samples: [{ value: 3 }] },
      {
        name: 'b',
        type: 'gauge',
        help: 'b',
        samples: [
          { labels: { x: '1', y: 2 }, value: 0.5 },
          { labels: { x: '2' }, value: Number.POSITIVE_INFINITY },
        ],
      },
    ])
    expect(text).toBe(
      '# HELP a_total What it is.\n# TYPE a_total counter\na_total 3\n' +
        '# HELP b b\n# TYPE b gauge\nb{x="1",y="2"} 0.5\nb{x="2"} +Inf\n',
    )
  })

  test('gives the samples of a histogram names of their own', async () => {
    const samples = [
      { suffix: '_bucket', labels: { le: 0.5 }, value: 1 },
      { suffix: '_bucket', labels: { le: '+Inf' }, value: 2 },
      { suffix: '_sum', value: 1.25 },
      { suffix: '_count', value: 2 },
    ] as const
    expect(await formatMetrics([{ name: 'a_seconds', type: 'histogram', help: 'a', samples }])).toBe(
      '# HELP a_seconds a\n# TYPE a_seconds histogram\n' +
        'a_seconds_bucket{le="0.5"} 1\na_seconds_bucket{le="+Inf"} 2\na_seconds_sum 1.25\na_seconds_count 2\n',
    )
  })

  test('leaves out what has no sample', async () => {
    expect(await formatMetrics([{ name: 'a', type: 'gauge', help: 'a', samples: [] }])).toBe('')
  })

  test('metrics with very many samples are printed in pieces, with other work in between', async () => {
    function* samples(): Generator<MetricSample> {
      for (let i = 0; i < 100_000; i++) yield { labels: { endpoint: i }, value: 1 }
    }
    const family = () => ({ name: 'a', type: 'gauge', help: 'a', samples: samples() }) as const
    let turns = 0
    const timer = setInterval(() => turns++, 1)
    const pieces: string[] = []
    for await (const piece of streamMetrics([family()], realClock)) pieces.push(String(piece))
    clearInterval(timer)
    expect(turns).toBeGreaterThan(5)
    expect(pieces.join('')).toBe(await formatMetrics([family()]))
  })

  test('escapes what would end a label or a line', async () => {
    const samples = [{ labels: { x: 'a"b\\c\nd' }, value: 1 }]
    expect(await formatMetrics([{ name: 'a', type: 'gauge', help: 'h\\i\nj', samples }])).toBe(
      '# HELP a h\\\\i\\nj\n# TYPE a gauge\na{x="a\\"b\\\\c\\nd"} 1\n',
    )
  })
})

describe('every metric', () => {
  let ofServer: readonly MetricFamily[]
  let all: readonly Omit<MetricFamily, 'samples'>[]
  beforeAll(async () => {
    ofServer = await listMetrics()
    all = [...new Map([...ofServer, ...STANDALONE_AGENT_METRICS].map((metric) => [metric.name, metric])).values()]
  })

  test('the samples of a metric have the labels that it declares for the manual', async () => {
    const server = await openFixture()
    const metrics = server.metrics.collect()
    const text = await formatMetrics(metrics).finally(() => server.close())
    const labelsOf = (name) => new RegExp(`^${name}(?:_count)?[{ ].*`, 'm').exec(text)?.[0].match(/\w+(?==")/g) ?? []
    const sampled = metrics.filter(({ name }) => text.includes(`# TYPE ${name} `))
    expect(sampled.length).toBeGreaterThan(40)
    expect(sampled.map(({ name }) => [name, labelsOf(name)])).toEqual(
      sampled.map(({ name, labelNames = [] }) => [name, labelNames]),
    )
  })

  test('every metric has a name as Prometheus wants it, once', () => {
    for (const { name, type, help } of all) {
      expect(name).toMatch(/^(windrose|process)_[a-z_]+$/)
      expect([name, name.endsWith('_total')]).toEqual([name, type === 'counter'])
      expect(help).toMatch(/^\S.*\.$/)
    }
    for (const metrics of [ofServer, STANDALONE_AGENT_METRICS])
      expect(new Set(metrics.map(({ name }) => name)).size).toBe(metrics.length)
  })
})

describe('the numbers', () => {
  let server: ServerFixture
  const lines = async (parts: Server) => (await formatMetrics(parts.metrics.collect())).split('\n')

  beforeEach(async () => {
    server = await openFixture()
  })
  afterEach(() => server.close())

  test('the numbers are the sums over the threads', async () => {
    const thread = (name: string, cells: Partial<Record<keyof typeof Counter, number>>) => {
      const counters = new Float64Array(COUNTER_CELLS)
      for (const [cell, value] of Object.entries(cells)) counters[Counter[cell as keyof typeof Counter]] = value
      counters[Counter.rcodes + 3] = 2
      return { name, counters, restarts: 1, kernelDrops: 4, sendFailures: 0, unlogged: 0, heartbeat: 1 }
    }
    const threads = [
      thread('tcp', { queriesTcp4: 1 }),
      thread('udp-0', { queriesUdp4: 5, queriesTcp4: 2, truncated: 7 }),
    ]
    const answering = {
      publish: () => undefined,
      yieldCpu: () => undefined,
      logQueries: () => undefined,
      addresses: [],
      transport: { name: 'mmsg' as const, reason: 'self-test passed' },
      threads: () => threads,
      questions: () => ({ services: new Map(), zones: new Map(), types: new Map(), rcodes: new Map() }),
      load: () => ({ pools: [{ service: 'web', site: 'fra', answers: 2.5 }], moved: [] }),
      sockets: () => [],
      stop: async () => undefined,
    }
    server.answering.set(answering)
    expect(await lines(server)).toEqual(
      expect.arrayContaining([
        'windrose_dns_queries_total{transport="tcp",family="ipv4"} 3',
        'windrose_dns_queries_total{transport="udp",family="ipv4"} 5',
        'windrose_dns_truncated_total 7',
        'windrose_dns_responses_total{rcode="NXDOMAIN"} 4',
        'windrose_dns_responses_total{rcode="NOERROR"} 0',
        'windrose_udp_transport_info{transport="mmsg",reason="self-test passed"} 1',
        'windrose_udp_kernel_drops_total{thread="udp-0"} 4',
        'windrose_steered_answers_total{service="web",site="fra"} 2.5',
      ]),
    )
  })

  test('metrics show the verdict that steering uses for an endpoint, and the override in force', async () => {
    await server.report('192.0.2.1', Verdict.down)
    const target = { kind: 'endpoint', service: 'web', site: 'fra', endpoint: '192.0.2.1' } as const
    server.fleet.override({ id: 'a', target, action: 'up', reason: 'x', author: 'alice', createdAt: 1 })
    const labels = 'service="web",site="fra",endpoint="192.0.2.1"'
    expect(await lines(server)).toEqual(
      expect.arrayContaining([
        `windrose_endpoint_up{${labels}} 1`,
        `windrose_endpoint_override{${labels},action="up"} 1`,
        'windrose_overrides{action="up"} 1',
        'windrose_transitions_total 2',
      ]),
    )
  })

  test('metrics show the present state of an endpoint, even if they were read before', async () => {
    const up = 'windrose_endpoint_up{service="web",site="iad",endpoint="192.0.2.2"} 1'
    expect(await lines(server)).not.toContain(up)
    await server.report('192.0.2.2', Verdict.up)
    expect(await lines(server)).toContain(up)
  })

  test('metrics count problems by kind, 0 for those that are not there', async () => {
    for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.down)
    expect(await lines(server)).toEqual(
      expect.arrayContaining([
        'windrose_problems{kind="service_unhealthy"} 1',
        'windrose_problems{kind="stores_lost"} 0',
        'windrose_verdict_basis{basis="witnesses"} 1',
      ]),
    )
  })

  test('metrics count other servers and agents by vantage and state, and servers that answer differently', async () => {
    const memory = new SharedMemory()
    const first = await openFixture(CONFIG, { memory })
    const two = await openFixture(CONFIG, { memory, name: 'ns2' })
    try {
      // The start was the first beat.
      for (let beat = 0; beat < 3; beat++) for (const { fleet } of [first, two]) await fleet.beat()
      expect(await lines(first)).toEqual(
        expect.arrayContaining([
          'windrose_store_up{store="store"} 1',
          'windrose_witnesses{kind="server",vantage="iad",state="voting"} 1',
          'windrose_witnesses{kind="server",vantage="iad",state="silent"} 0',
          'windrose_servers_differing 0',
          'windrose_beats_total 4',
        ]),
      )
    } finally {
      for (const server of [first, two]) await server.close()
    }
  })

  test('metrics show that a reload failed', async () => {
    const { revision } = server.served.current.compiled.configuration
    server.writeConfig('x')
    await server.reloader.reload('api')
    expect(await lines(server)).toEqual(
      expect.arrayContaining([
        'windrose_config_reloads_total{result="failure"} 1',
        'windrose_config_last_reload_successful 0',
        `windrose_config_info{revision="${revision}"} 1`,
        'windrose_event_loop_lag_seconds{thread="main"} 0.25',
      ]),
    )
  })
})

test('the kernel\u2019s UDP errors are read by name, wherever they stand', () => {
  const snmp =
    'Tcp: a InErrors\nTcp: 1 9\nUdp: InDatagrams InErrors X RcvbufErrors\nUdp: 10 3 5 2\nUdpLite: InErrors\nUdpLite: 8\n'
  expect(parseSnmp(snmp)).toEqual([{ family: 'ipv4', errors: 3, bufferErrors: 2 }])
  expect(parseSnmp('nothing')).toEqual([])
  expect(parseSnmp6('Udp6InErrors   \t7\nUdp6RcvbufErrors    \t6\n')).toEqual([
    { family: 'ipv6', errors: 7, bufferErrors: 6 },
  ])
  expect(parseSnmp6('')).toEqual([])
})
