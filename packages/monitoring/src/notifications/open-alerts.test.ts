import assert from 'node:assert'
import { problemKey } from '@windrose/fleet'
import fc from 'fast-check'
import { ALERTMANAGER, failed, HOOK, problemOf, SECOND, World } from '../testing/paging-world.ts'
import { Firing } from './firing.ts'
import { readLogEntries } from './log-entries.ts'
import { receiverName } from './receivers/receivers.ts'

const PAGERDUTY = { ...HOOK, format: 'pagerduty' }
let world: World

/** What the receiver has got, in either format. */
function received() {
  return [
    ...world.events.map(({ dedup_key, payload }) => ({
      update: Number(dedup_key.split('-')[2]),
      isEnd: !payload,
      text: payload?.summary,
    })),
    ...world.alerts.map(({ labels, endsAt, annotations }) => ({
      update: Number(labels.update ?? 0),
      isEnd: endsAt !== undefined,
      text: annotations.summary,
    })),
  ]
}

async function openAfter(seconds) {
  await world.pass(seconds)
  const last = new Map(received().map(({ update, isEnd }) => [update, isEnd]))
  return [...last].flatMap(([update, isEnd]) => (isEnd ? [] : update))
}

/** Opens alert 0 for web, and alert 1 for api. */
async function failTwo(target) {
  world = Object.assign(new World(), { target })
  world.down()
  await world.pass(30)
  world.worsen('api')
  expect(await openAfter(30)).toEqual([0, 1])
}

async function restart(name, change = (entry) => entry) {
  const entries = Object.entries(world.sent.get(name)).map(([key, entry]) => [key, change(entry)])
  world.notifiers.set(name, world.start(name))
  await world.notifiers.get(name).recall(readLogEntries(JSON.parse(JSON.stringify(Object.fromEntries(entries)))))
}

describe.each([PAGERDUTY, ALERTMANAGER])('$format', (target) => {
  beforeEach(() => failTwo(target))

  test.each([
    ['web', 0, 1],
    ['api', 1, 0],
  ])(
    'the alert of %s ends alone and for good, and the other is repeated with its own text',
    async (service, over, left) => {
      await world.pass(400)
      world.up(service)
      expect(await openAfter(16)).toEqual([left])
      const count = received().length
      await world.pass(900)
      expect(
        new Set(
          received()
            .slice(count)
            .map(({ update }) => update),
        ),
      ).toEqual(new Set([left]))
      expect(received().filter(({ isEnd }) => isEnd)).toMatchObject([{ update: over }])
      for (const { update, text = '' } of received()) expect(text).not.toContain(['api', 'web'][update])
      expect(world.lines.at(-1)).toMatch(new RegExp(`^end of update ${over} sent .* down for ${service}:`))
      world.up()
      expect(await openAfter(10)).toEqual([])
    },
  )

  test('an alert ends after all servers have restarted and its sender is lost, and its harm is news again', async () => {
    world.alive.shift()
    Object.assign(world, { knowsEnd: true }).up('api')
    for (const name of world.alive) await restart(name)
    expect(await openAfter(140)).toEqual([0])
    for (const name of world.alive) await restart(name)
    world.worsen('api')
    expect(await openAfter(30)).toEqual([0, 2])
  })

  test('an end is repeated until the receiver accepts it from some server', async () => {
    world.online.clear()
    world.up('api')
    expect(await openAfter(900)).toEqual([0, 1])
    world.online.add('ns3')
    expect(await openAfter(170)).toEqual([0])
  })

  test('an update whose response was lost ends with its harm', async () => {
    world.losesResponses = true
    world.worsen('tax')
    expect(await openAfter(120)).toEqual([0, 1, 2])
    world.up('tax')
    world.losesResponses = false
    expect(await openAfter(170)).toEqual([0, 1])
  })

  test('an alert stays open while one server sees its harm, and for a minute after that server is lost', async () => {
    world.own.set('ns3', world.incidents)
    world.up('api')
    await world.pass(600)
    world.alive.pop()
    await world.pass(60)
    expect(received().filter(({ isEnd }) => isEnd)).toEqual([])
    for (const { update, text } of received()) expect(text).toContain(['web', 'api'][update])
    expect(await openAfter(20)).toEqual([0])
  })

  test('an alert stays open until its sender, which has restarted, could have found its harm', async () => {
    world.settledAt.set('ns1', world.time + 100 * SECOND)
    await restart('ns1')
    Object.assign(world, { knowsEnd: true }).up('api')
    expect(await openAfter(100)).toEqual([0, 1])
    expect(await openAfter(20)).toEqual([0])
  })

  test('a server that has not seen a harm ends its alert only if it sees the pool up', async () => {
    for (const name of world.alive) await restart(name)
    world.down()
    expect(await openAfter(200)).toEqual([0, 1])
    world.knowsEnd = true
    expect(await openAfter(20)).toEqual([0])
  })

  test.each([{ phase: 'blind' }, { isInMinority: true, alive: ['ns2'] }])(
    'a server with %j ends no alert',
    async (state) => {
      Object.assign(world, state).up('api')
      expect(await openAfter(200)).toEqual([0, 1])
    },
  )

  test('harm whose alert the other side of a split has resolved gets a new one when contact returns', async () => {
    world.own.set('ns3', world.incidents)
    world.isSplit = true
    world.up('api')
    await world.pass(14)
    world.isSplit = false
    expect(await openAfter(120)).toEqual([0, 2])
  })

  test('the alert of a flapping pool ends 15 minutes after its last failure, and holds no other open', async () => {
    for (let turn = 0; turn < 6; turn++) {
      world.worsen('tax')
      await world.pass(20)
      world.up('tax')
      await world.pass(40)
    }
    world.up('api')
    expect(await openAfter(800)).toEqual([0, 4])
    expect(await openAfter(100)).toEqual([0])
  })

  test('the alert of a thousand services ends with the last of them', async () => {
    const [incident] = world.incidents
    const more = Array.from({ length: 1000 }, (_, n) => failed(`service${n}`, world.time))
    world.incidents = [{ ...incident, services: [...incident.services, ...more] }]
    await world.pass(4)
    for (const { service } of more.slice(1)) world.up(service)
    expect(await openAfter(20)).toEqual([0, 1, 2])
    world.up('service0')
    expect(await openAfter(20)).toEqual([0, 1])
  })

  test('the harm of a displaced alert keeps the first one open', async () => {
    const more = Array.from({ length: 9 }, (_, n) => `service${n}`)
    for (const service of more) {
      world.worsen(service)
      await world.pass(30)
    }
    expect(await openAfter(2)).toEqual([0, 2, 3, 4, 5, 6, 7, 8, 9, 10])
    for (const service of ['web', ...more]) world.up(service)
    expect(await openAfter(120)).toEqual([0])
  })

  test('no alert ends alone while one server sees something, and does not list its problems', async () => {
    world.notifiers.set('ns3', { poll: () => world.firingParts.set('ns3', [`${receiverName(target)}/fra`]) })
    world.up('api')
    expect(await openAfter(400)).toEqual([0, 1])
    await restart('ns3')
    expect(await openAfter(20)).toEqual([0])
  })

  test('the alerts of an entry that does not list them end together, and later ones by themselves', async () => {
    for (const name of world.alive) await restart(name, ({ alerts: _, ...entry }) => entry)
    Object.assign(world, { knowsEnd: true }).up('api')
    world.worsen('tax')
    expect(await openAfter(60)).toEqual([0, 1, 2])
    world.up('web')
    expect(await openAfter(20)).toEqual([2])
  })

  test.each(['answers_failing', 'certificate_expires'])('an alert of %s ends with its own problem', async (kind) => {
    world = Object.assign(new World(), { target: { ...target, problems: 'ticket' }, knowsEnd: true })
    const find = (...keys) => {
      world.problems = keys.map((service) => problemOf(kind, service))
      return openAfter(400)
    }
    await find('web')
    expect(await find('web', 'api')).toEqual([0, 1])
    expect(await find('api')).toEqual([1])
    expect(await find('web', 'api')).toEqual([1, 2])
    for (const { update, text = '' } of received()) expect(text).not.toContain(update === 1 ? 'web' : 'api')
    expect(await find()).toEqual([])
  })
})

test('PagerDuty gets an older page again, as a page, if the other side of a split has resolved it', async () => {
  await failTwo({ ...PAGERDUTY, failovers: 'ticket' })
  world.worsen('tax', { unserved: [{ clients: 'tax', groups: ['ipv4 '], isCause: true }] })
  await world.pass(30)
  world.worsen('wiki')
  await world.pass(30)
  world.own.set('ns3', world.incidents)
  Object.assign(world, { isSplit: true, knowsEnd: true }).up('tax')
  expect(await openAfter(20)).toEqual([0, 1, 3])
  world.events.length = 0
  expect(await openAfter(300)).toEqual([2])
  expect(world.events).toMatchObject([{ payload: { severity: 'critical' } }])
})

test('a webhook gets no message when one of two harms ends', async () => {
  world = new World()
  world.down()
  await world.pass(30)
  world.worsen('api')
  await world.pass(30)
  world.up('api')
  await world.pass(900)
  expect(world.received).toEqual(['ns1: fra down', 'ns1: fra down'])
  expect(world.notifications[1]).not.toHaveProperty('alerts')
})

test('however many updates come, ten alerts at most are open, and each problem is in one of its own severity', async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(fc.boolean(), { maxLength: 25, size: 'max' }), async (areTickets) => {
      world = Object.assign(new World(), { target: { ...PAGERDUTY, failovers: 'ticket' }, alive: ['ns1'] })
      world.down()
      for (const [n, isTicket] of areTickets.entries()) {
        await world.pass(24)
        world.worsen(`s${n}`, isTicket ? {} : { unserved: [{ clients: `s${n}`, groups: ['ipv4 '], isCause: true }] })
      }
      assert.equal((await openAfter(24)).length, Math.min(areTickets.length + 1, 10))
      const { alerts, tickets } = world.sent.get('ns1')[`${receiverName(world.target)}/fra`]
      const holderOf = (service) => alerts.find(({ harms }) => harms.includes(problemKey(service, 'down')))
      for (const [n, isTicket] of areTickets.entries())
        assert.equal(tickets.includes(holderOf(`s${n}`).update), isTicket)
    }),
    { numRuns: 30 },
  )
})

test('a server with too many problems lists only its groups, and no list of another server does damage', async () => {
  let body: unknown
  const share = (_, { read }) => ({ publish: (published) => (body = published), of: () => read(body) })
  const firing = new Firing({ parts: { share }, peers: [{ kind: 'server', isAlive: true, ageMs: 0 }] })
  firing.publish({ a: '12345678 '.repeat(200_001) }, [])
  expect([body, firing.findElsewhere('a', 'fra').has('any@fra')]).toEqual([['a'], true])
  await fc.assert(
    fc.property(fc.oneof(fc.jsonValue(), fc.tuple(fc.constant('a'), fc.record({ a: fc.jsonValue() }))), (published) => {
      body = published
      return typeof (firing.findElsewhere('a', 'fra')?.has('key@fra') ?? false) === 'boolean'
    }),
  )
})
