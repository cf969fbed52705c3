import { decide, UNPLACED } from '@windrose/steering'
import { SharedMemory } from '../../../store/src/testing/memory-store.ts'
import { EPOCH, passTogether, TCP, TestServer } from '../testing/fleet.ts'
import { lossesOfSites } from '../testing/losses.ts'

const problems = ({ fleet }: TestServer, kind: string) => fleet.problems.all.filter((problem) => problem.kind === kind)
const decided = ({ fleet: { endpointIndex } }: TestServer, more = {}) =>
  decide({ ...endpointIndex.configuration.services[0]!, ...more }, 'ipv4', UNPLACED, endpointIndex.table.health)
const answered = (server: TestServer) =>
  decided(server).variants.flatMap(({ endpoints }) => endpoints.map(({ id }) => id.split('/')[1]))

async function meet(settings = {}, names = ['fra', 'iad']) {
  const memory = new SharedMemory()
  const servers = names.map((name) => new TestServer(name, [memory], settings))
  for (const server of servers) server.see('up', 'up')
  await passTogether(10, ...servers)
  return servers
}

describe('an endpoint on which nobody votes', () => {
  test('ranks behind confirmed ones and is a problem, also after a restart, until somebody votes', async () => {
    const server = new TestServer('ns1', [])
    server.see('up', 'up')
    server.see('none', 'up')
    await server.pass(2)
    expect([answered(server), problems(server, 'endpoints_unconfirmed')]).toEqual([['fra'], []])
    await server.pass(2)
    expect(answered(server)).toEqual(['iad'])
    expect(server.lines).toContainEqual(
      expect.stringMatching(/^error: no server or agent can check web\/fra\/192.0.2.1, preferring confirmed/),
    )
    await server.fleet.save()
    const again = new TestServer('ns1', [], { saved: server.saved })
    expect([again.verdicts(), problems(again, 'endpoints_unconfirmed').length]).toEqual(['unknown up', 1])
    again.see('up', 'up')
    expect([answered(again), problems(again, 'endpoints_unconfirmed')]).toEqual([['fra'], []])
  })

  test('stays unconfirmed after a restart and a failed probe, although a changed check discards that result', async () => {
    const server = new TestServer('ns1', [])
    server.see('up', 'up')
    await server.fleet.save()
    const again = new TestServer('ns1', [], { saved: server.saved })
    again.see('none', 'up')
    expect(again.verdicts()).toBe('unknown up')
    again.sees.delete('192.0.2.1')
    await again.pass(1)
    again.fleet.step()
    expect(again.verdicts()).toBe('unknown up')
  })

  test('moves nobody if all lose their votes, even one after the other', async () => {
    const server = new TestServer('ns1', [])
    server.see('up', 'up')
    server.see('none', 'up')
    for (let i = 0; i < 10; i++) {
      await server.pass(2)
      server.see('none', 'none')
      expect(answered(server)).toEqual(['fra'])
    }
    expect(problems(server, 'endpoints_unconfirmed').map(({ subject }) => subject)).toEqual(['fra', 'iad'])
  })

  test('keeps its rank with "without_data: keep", and is a problem all the same', async () => {
    const server = new TestServer('ns1', [], { check: { ...TCP, withoutData: 'keep' } })
    server.see('up', 'up')
    server.see('none', 'up')
    await server.pass(20)
    expect([answered(server), problems(server, 'endpoints_unconfirmed').length]).toEqual([['fra'], 1])
  })

  test('stays down if it was down', async () => {
    const server = new TestServer('ns1', [])
    server.see('down', 'up')
    server.see('none', 'up')
    await server.pass(20)
    expect(server.verdicts()).toBe('down up')
  })
})

test('on_all_down applies only if no place sees any endpoint up', async () => {
  const [fra, iad] = await meet()
  fra.see('down', 'down')
  iad.see('down', 'up')
  await passTogether(2, fra, iad)
  expect([fra.verdicts(), answered(fra), decided(fra, { onAllDown: 'servfail' }).basis]).toEqual([
    'down down',
    ['iad'],
    'disputed',
  ])
  iad.see('down', 'down')
  await passTogether(2, fra, iad)
  expect(decided(fra, { onAllDown: 'servfail' })).toMatchObject({ variants: [], empty: 'servfail' })
})

test('the failures that a returning server brings along count only after the time of a rise', async () => {
  const [fra, iad] = await meet()
  await fra.pass(12)
  iad.see('down', 'up')
  await passTogether(2, iad, fra)
  expect(fra.verdicts()).toBe('up up')
  await passTogether(6, iad, fra)
  expect(fra.verdicts()).toBe('down up')
})

test('a failure that a server had reported before it paused counts as soon as it returns', async () => {
  const [fra, iad] = await meet()
  iad.see('down', 'up')
  await passTogether(2, iad, fra)
  await fra.pass(12)
  expect(fra.verdicts()).toBe('up up')
  await passTogether(2, iad, fra)
  expect(fra.verdicts()).toBe('flapping up')
})

test('a server that was lost before a restart is a problem after it', async () => {
  const memory = new SharedMemory()
  await new TestServer('fra', [memory]).pass(4)
  const server = new TestServer('iad', [memory])
  await server.pass(14)
  expect(problems(server, 'witness_lost')).toMatchObject([{ subject: 'fra/fra' }])
})

test('a clock that is days ahead is named on all servers, and loses no drain', async () => {
  const servers = await meet({}, ['fra', 'iad', 'sin'])
  const [fra, iad] = servers
  const target = { kind: 'site', site: 'fra' } as const
  await iad.fleet.override({
    id: 'a',
    target,
    action: 'drain',
    reason: '',
    author: '',
    createdAt: EPOCH,
    expiresAt: EPOCH + 3_600_000,
  })
  fra.skewMs = 3 * 86_400_000
  await passTogether(10, ...servers)
  expect([fra, iad].map((server) => problems(server, 'clock_wrong').map(({ message }) => message))).toEqual([
    ['the clock of this server is 3 d ahead of that of iad/iad: check NTP'],
    ['the clock of server fra/fra is 3 d ahead of that of this server: check NTP'],
  ])
  fra.skewMs = 0
  await passTogether(4, ...servers)
  expect([answered(fra), problems(fra, 'clock_wrong')]).toEqual([['iad'], []])
})

test('the TTL shrinks by one interval with each failure', async () => {
  const server = new TestServer('ns1', [], { check: { ...TCP, intervalMs: 4000, fall: 5 } })
  const ttl = () => decided(server, { ttl: { min: 1, max: 300 } }).ttl
  server.see('up', 'up')
  const ttls = [ttl()]
  server.see('failing', 'up')
  for (let i = 0; i < 5; i++) {
    ttls.push(ttl())
    await server.pass(4)
  }
  expect(ttls).toEqual([20, 16, 12, 8, 4, 4])
})

describe('the loss of a site is not called survivable', () => {
  const missing = ({ fleet }: TestServer) =>
    lossesOfSites(fleet, { vantage: 'iad', name: 'iad' }).map((loss) => loss.missing)

  test('if it has the only endpoints of a service, drained or not', async () => {
    const [, iad] = await meet({ sites: ['fra'] })
    await iad.fleet.override({
      id: 'a',
      target: { kind: 'site', site: 'fra' },
      action: 'drain',
      reason: '',
      author: '',
      createdAt: EPOCH,
    })
    expect(missing(iad)).toEqual([['no other site has healthy endpoints for web']])
  })

  test('if only it confirms the other endpoints', async () => {
    const [fra, iad] = await meet()
    iad.see('up', 'none')
    await passTogether(2, fra, iad)
    expect(missing(iad)).toEqual([['no other vantage confirms the remaining endpoints of web'], []])
  })

  test('if nobody would notice, and the last verdict is kept', async () => {
    const [fra, iad] = await meet({ check: { ...TCP, withoutData: 'keep' } })
    iad.see('none', 'up')
    await passTogether(2, fra, iad)
    expect(missing(iad)).toEqual([['no other vantage would notice the loss of web/fra/192.0.2.1'], []])
  })
})
