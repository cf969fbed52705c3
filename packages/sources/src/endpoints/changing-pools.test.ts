import { compareSettings } from '@windrose/config'
import { formatName, queryMessage, Rcode, ROOT, readMasterFile } from '@windrose/dns'
import { findTroubles } from '@windrose/drains/overrides/obstacles/find-troubles'
import { IncidentInputsReader } from '@windrose/monitoring/incidents/inputs/incident-inputs'
import { stepIncidents } from '@windrose/monitoring/incidents/step-incidents'
import { CONFIG, openFixture, type ServerFixture } from '@windrose/server/testing/server'
import { cellVerdict, decide, healthOf, RAMP_PERCENTS, UNPLACED, Verdict } from '@windrose/steering'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

let clock: TestClock
let server: ServerFixture
afterEach(() => server.close())

const address = (host: number) => `198.51.100.${host}`
const hostOf = ({ label }) => Number(label.split('.')[3])
const configOf = (pool: string, { checks = '[tcp]', failback = 'auto', ramp = 'off' } = {}) => {
  const app = `app: { policy: [{ failover: { tiers: [fra, iad], failback: ${failback} } }], checks: ${checks}, pools: { fra: ${pool}, iad: [${address(99)}] } }`
  return `${CONFIG.replace('services:\n', `services:\n  ${app}\n`)}health: { ramp: ${ramp} }\n`
}

async function open(config: string, host = {}) {
  clock = new TestClock()
  server = await openFixture(config, { clock, host })
  await report(Verdict.up, 99)
}

async function report(verdict: Verdict, ...hosts: number[]) {
  for (const host of hosts) await server.report(address(host), verdict)
}

async function pass(seconds: number) {
  for (let i = 0; i < seconds; i++) {
    await clock.advance(1000)
    await Promise.all([server.served.joined(), server.fleet.save()])
    server.fleet.step()
  }
}

async function list(hosts: number[], more = {}) {
  const lists = new Map([['app', hosts.map((host) => ({ address: address(host) }))]])
  await server.sources.replace({ source: 'asg', site: 'fra', author: 'me', lists, ...more })
  server.fleet.step()
}

const service = () => server.fleet.endpointIndex.configuration.services[0]!
const health = () => server.fleet.endpointIndex.table.health
const answered = () => {
  const { variants } = decide(service(), 'ipv4', UNPLACED, health())
  return [...new Set(variants.flatMap(({ endpoints }) => endpoints.map(hostOf)))].sort((a, b) => a - b)
}
const problems = (kind: string) =>
  server.fleet.problems.all.flatMap((problem) => (problem.kind === kind ? problem.message : []))

describe('health.ramp', () => {
  /** The steps of the endpoints that are up. */
  const steps = () =>
    service()
      .pools[0]!.endpoints.map(({ index }) => healthOf(health(), index))
      .map((cell) => (cellVerdict(cell) === Verdict.up ? RAMP_PERCENTS.indexOf(cell.limit?.percent) + 1 : '?'))
      .join('')
  const WARM = `[${address(1)}]`

  test('warms up an added endpoint from its first "up", whatever renewals and reloads come between', async () => {
    await open(configOf(WARM, { ramp: '8s' }))
    await report(Verdict.up, 1)
    await list([2], { forMs: 60_000 })
    await pass(8)
    await report(Verdict.up, 2)
    const seen = [steps()]
    for (let i = 0; i < 4; i++) {
      await pass(2)
      await list([2], { forMs: 60_000 })
      server.writeConfig(`${configOf(WARM, { ramp: i < 3 ? '8s' : '1h' })}# ${i}`)
      await server.reloader.reload('api')
      seen.push(steps())
    }
    expect(seen).toEqual(['01', '02', '03', '00', '00'])
  })

  test('warms up endpoints without checks too, and ends when they replace most of the warm ones', async () => {
    await open(configOf('[]', { checks: '[]', ramp: '8s' }))
    await list([1])
    await list([1, 2, 3])
    expect(steps()).toBe('000')
    await pass(6)
    await list([1, 2, 3, 4, 5])
    expect(steps()).toBe('00011')
    await list([2, 3, 4, 5])
    expect(steps()).toBe('0011')
    await list([3, 4, 5])
    expect(steps()).toBe('000')
    await pass(6)
    await list([6, 7, 8])
    await pass(1)
    expect([steps(), answered()]).toEqual(['000', [6, 7, 8]])
  })

  test.each([
    ['has just been taken by another server', {}, 0, true, '01'],
    ['is read at the start', {}, 0, false, '00'],
    ['arrives after a split', {}, 61_000, true, '00'],
    ['is the first reading of a file', { isInitial: true }, 0, true, '00'],
  ])('a list that %s', async (_, more, ageMs, hasCaughtUp, expected) => {
    await open(configOf(WARM, { checks: '[]', ramp: '8s' }))
    jest.spyOn(server.fleet.replication, 'hasCaughtUp', 'get').mockReturnValue(hasCaughtUp)
    const at = clock.wallMs() - ageMs
    const sent = {
      service: 'app',
      site: 'fra',
      source: 'asg',
      at,
      writtenAt: at,
      server: 'iad/ns2',
      author: '',
      ...more,
    }
    server.sources.registry.merge([{ ...sent, endpoints: [{ address: address(2) }], since: [at] }], 'received')
    await pass(1)
    expect(steps()).toBe(expected)
  })
})

test('with manual failback, a pool whose first endpoint is not ready has not failed, but fails once it has been up', async () => {
  await open(configOf('[]', { failback: 'manual' }))
  await pass(10)
  await list([], { lists: new Map([['app', [{ address: address(1), ready: false }]]]) })
  await pass(10)
  expect([answered(), server.fleet.overrides.inForce]).toEqual([[99], []])
  await list([1])
  await report(Verdict.up, 1)
  expect(answered()).toEqual([1])
  await report(Verdict.down, 1)
  await pass(40)
  expect(server.fleet.overrides.inForce).toHaveLength(1)
})

test('with manual failback, a new pool whose endpoints become ready one by one has not failed', async () => {
  await open(configOf('[]', { failback: 'manual' }))
  for (const ready of [0, 1, 2, 3]) {
    await pass(10)
    const endpoints = [1, 2, 3].map((host) => ({ address: address(host), ready: host <= ready }))
    await list([], { lists: new Map([['app', endpoints]]) })
    if (ready > 0) await report(Verdict.up, ready)
  }
  expect([answered(), server.fleet.overrides.inForce]).toEqual([[1, 2, 3], []])
})

describe('a pool that has enough up only if its new endpoint is up', () => {
  const OUTER = `outer: { policy: [{ failover: { tiers: [fra, iad] } }], pools: { fra: { service: app }, iad: [${address(98)}] } }`

  test.each([
    ['a plain service', configOf('[]')],
    ['manual failback', configOf('[]', { failback: 'manual' })],
    ['a service around it', configOf('[]').replace('services:\n', `services:\n  ${OUTER}\n`)],
  ])('neither begins nor ends an incident, with %s', async (_, config) => {
    await open(config)
    const inputs = new IncidentInputsReader(server.fleet, 'fra/ns1')
    let incidents = []
    const look = async () => {
      await pass(4)
      incidents = stepIncidents(incidents, { ...inputs.poll(), moves: new Map() })
      return incidents.map(({ upAt, services }) =>
        upAt ? 'over' : services.some(({ now }) => now === 'over') ? 'partly over' : 'open',
      )
    }
    await list([1, 2, 3, 4])
    await report(Verdict.up, 1, 2, 3)
    await report(Verdict.down, 2, 3)
    expect(await look()).toEqual([])
    await report(Verdict.up, 4)
    await report(Verdict.down, 4)
    expect(await look()).toEqual(['open'])
    await list([1, 2, 3, 5])
    expect(await look()).toEqual(['open'])
    await report(Verdict.up, 5)
    expect(await look()).toEqual(['over'])
  })

  test('forbids a drill of the site that has its clients', async () => {
    await open(configOf('[]'))
    await list([1, 2, 3, 4])
    await report(Verdict.up, 1, 2, 3)
    await report(Verdict.down, 2, 3)
    expect([answered(), findTroubles(server.fleet, 'iad')]).toEqual([[99], ['app/fra is down']])
  })
})

describe('min_healthy', () => {
  const drains = () => server.fleet.overrides.inForce.length

  test('a pool that shrinks below it is skipped and reported; with manual failback it stays out', async () => {
    await open(configOf('{ min_healthy: 3 }', { failback: 'manual' }))
    await list([1, 2, 3, 4])
    await report(Verdict.up, 1)
    expect([answered(), drains()]).toEqual([[99], 0])
    await report(Verdict.up, 2, 3, 4)
    await pass(10)
    expect([answered(), drains(), problems('pool_too_small')]).toEqual([[1, 2, 3, 4], 0, []])
    await list([1, 2])
    await list([1, 2, 5])
    await report(Verdict.up, 5)
    expect([answered(), drains()]).toEqual([[99], 1])
  })

  test('with manual failback, a pool that has always been too small is drained when it goes down', async () => {
    await open(configOf(`{ min_healthy: 2, endpoints: [${address(1)}] }`, { failback: 'manual' }))
    await report(Verdict.up, 1)
    await pass(10)
    expect(drains()).toBe(0)
    await report(Verdict.down, 1)
    expect(drains()).toBe(1)
  })

  test('status names a pool that is too small, which serves when the others are down', async () => {
    await open(configOf('{ min_healthy: 3 }'))
    await list([1])
    await report(Verdict.up, 1)
    await pass(12)
    expect(problems('pool_too_small')).toEqual([expect.stringContaining('app/fra has 1 healthy endpoint and needs 3')])
    await report(Verdict.down, 99)
    expect(answered()).toEqual([1])
  })

  test('replaced endpoints stay until enough new ones are up', async () => {
    await open(configOf('{ min_healthy: 2 }'))
    await list([1, 2])
    await report(Verdict.up, 1, 2)
    await list([3, 4])
    for (const [host, expected] of [
      [3, [1, 2, 3]],
      [4, [3, 4]],
    ] as const) {
      await report(Verdict.up, host)
      await pass(2)
      expect(answered()).toEqual(expected)
    }
  })

  test('a plan names a change of it, and a pool that cannot reach it gets a warning', async () => {
    await open(configOf('[]'))
    const before = server.served.current.compiled.configuration
    const warnings = async (pool: string) => {
      server.writeConfig(configOf(pool))
      await server.reloader.reload('api')
      return JSON.stringify(server.lines.splice(0)).match(/the pool has [^:]*/)?.[0]
    }
    const endpoints = `endpoints: [${address(1)}, { address: ${address(2)}, standby: on }], min_healthy: 2`
    expect(await warnings(`{ ${endpoints} }`)).toBe('the pool has 1 IPv4 endpoint in service and needs 2')
    expect(await warnings(`{ ${endpoints}, sources: { a: { file: a } } }`)).toBeUndefined()
    expect(await warnings('{ min_healthy: 2 }')).toBeUndefined()
    expect(compareSettings(before.settings, server.served.current.compiled.configuration.settings)).toEqual([
      'services.app.pools.fra.min_healthy is 2, was not set',
    ])
  })
})

describe('SRV targets of later priorities', () => {
  const KEY = 'app/fra/srv:c'
  let priorities: Record<number, number>
  let failing = ''
  const ask = async ({ qname, qtype }) => {
    const lines = Object.entries(priorities).map(
      ([host, priority]) => `_web. 1 SRV ${priority} 1 80 n${host}.\nn${host}. 1 A ${address(+host)}`,
    )
    const { records } = readMasterFile({ file: '', origin: ROOT, text: lines.join('\n') })
    const answers = records.filter((record) => formatName(record.owner) === formatName(qname) && record.rtype === qtype)
    const rcode = formatName(qname) === failing ? Rcode.SERVFAIL : Rcode.NOERROR
    return { ...queryMessage({ qname, qtype, id: 1 }), qr: true, rcode, answers }
  }
  const pool = () =>
    service()
      .pools[0]!.endpoints.map((endpoint) => `${hostOf(endpoint)}${endpoint.standby ? 's' : ''}`)
      .join(' ')

  beforeEach(async () => {
    priorities = { 1: 10, 2: 20, 3: 30 }
    failing = ''
    await open(configOf('{ sources: { c: { srv: _web, resolver: 127.0.0.1 } } }'), { dns: { ask } })
    await report(Verdict.down, 99)
    await report(Verdict.up, 1, 2, 3)
    await pass(2)
  })

  test('are answered when the first priority is down, and stand in a field of their own', async () => {
    expect(answered()).toEqual([1])
    await report(Verdict.down, 1)
    expect(answered()).toEqual([2, 3])
    expect(server.sources.registry.get(KEY)!.endpoints).toEqual([{ address: address(1) }])
  })

  test('do not end the grace period of a first priority that is replaced', async () => {
    priorities = { 4: 10, 2: 20, 3: 30 }
    await pass(5)
    expect([pool(), answered()]).toEqual(['1 2s 3s 4', [1]])
    await report(Verdict.up, 4)
    await pass(2)
    expect(pool()).toBe('2s 3s 4')
  })

  test('stay while their names do not resolve, and do not hold up the first priority', async () => {
    failing = 'n2.'
    priorities = { ...priorities, 4: 10 }
    await pass(5)
    expect([pool(), server.sources.failures.all.get(KEY)?.reason]).toEqual([
      '1 2s 3s 4',
      expect.stringContaining('n2.'),
    ])
  })
})

test('with manual failback, a pool is not held because a last resort has answered', async () => {
  const sorry = `sorry: { policy: all, pools: { iad: [${address(98)}] } }`
  const db = `db: { policy: { failover: { failback: manual } }, on_all_down: sorry, checks: [tcp], pools: { fra: [${address(1)}], iad: [${address(2)}] } }`
  await open(configOf('[]').replace('services:\n', `services:\n  ${sorry}\n  ${db}\n`))
  for (const verdict of [Verdict.up, Verdict.down]) {
    await report(verdict, 1, 2)
    await pass(40)
  }
  expect(server.fleet.verdicts.records.pools.get('db/fra').failure).toBe('down')
  expect(server.fleet.overrides.inForce).toEqual([])
})
