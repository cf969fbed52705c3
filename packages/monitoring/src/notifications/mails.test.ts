import { World } from '../testing/paging-world.ts'

const MAILBOX = {
  kind: 'url',
  format: 'email',
  url: 'smtp://mail',
  envelope: { from: 'a@b.example', to: 'c@d.example' },
}

function mailWorld(delays = {}, more = {}) {
  return Object.assign(new World(), { target: { ...MAILBOX, ...more }, delays })
}

const SLOW = { ns1: 110, ns2: 110, ns3: 110 }
const listed = ({ mails }) => mails.map(({ from, subject }) => `${from} ${/\w+(?=\])/.exec(subject)}`)
const countIds = ({ mails }) => new Set(mails.map(({ id }) => id)).size

test.each([20, 400])('a slow mail server gets one page and one resolution of an outage of %d s', async (seconds) => {
  const world = mailWorld(SLOW)
  world.down()
  await world.pass(seconds)
  world.up()
  await world.pass(600)
  expect(listed(world)).toEqual(['ns1 page', 'ns1 resolved'])
})

test('no server sends a page about a site that a slow mail names too', async () => {
  const world = mailWorld(SLOW, { pageAfterMs: 15_000 })
  world.down('iad')
  const first = world.incidents
  world.down()
  world.incidents = [...world.incidents, ...first]
  await world.pass(400)
  expect(world.mails.map(({ text }) => text)).toEqual([expect.stringContaining('Also')])
})

test('a slow mail server delays no other receiver', async () => {
  const world = mailWorld()
  world.otherTargets = [{ kind: 'url', url: 'https://hooks.example.com', format: 'json' }]
  world.delays = SLOW
  world.down()
  await world.pass(2)
  expect([listed(world), world.received]).toEqual([['ns1 page'], ['ns1: fra down']])
})

test('only the next server takes over from one that dies while it sends a mail', async () => {
  const world = mailWorld({ ...SLOW, ns1: 10_000 })
  world.down()
  await world.pass(100)
  world.alive.shift()
  await world.pass(8)
  expect(listed(world)).toEqual(['ns1 page', 'ns2 page'])
  await world.pass(400)
  expect([world.mails.length, countIds(world)]).toEqual([2, 1])
})

test('the others wait for a server only as long as a mail can take', async () => {
  const world = mailWorld({ ns1: 10_000 })
  world.down()
  await world.pass(296)
  expect(listed(world)).toEqual(['ns1 page'])
  await world.pass(40)
  expect(listed(world)).toEqual(['ns1 page', 'ns2 page'])
})

test('the others do not wait again for a server whose mail has stalled', async () => {
  const world = mailWorld({ ns1: 20 })
  world.losesResponses = true
  world.down()
  await world.pass(54)
  expect(listed(world)).toEqual(['ns1 page', 'ns1 page', 'ns2 page'])
})

test('each retry has the same Message-ID, also from a server with another id of the incident, and after a restart', async () => {
  const world = mailWorld()
  world.losesResponses = true
  world.down()
  world.own.set('ns2', [{ ...world.incidents[0], id: 'seen-later' }])
  await world.pass(100)
  const kept = JSON.stringify(world.sent.get('ns1'))
  world.down()
  world.notifiers.set('ns1', world.start('ns1'))
  world.notifiers.get('ns1').sent.learn(JSON.parse(kept))
  await world.pass(100)
  expect(new Set(listed(world))).toEqual(new Set(['ns1 page', 'ns2 page', 'ns3 page']))
  expect(countIds(world)).toBe(1)
})

test.each([false, true])(
  'more harm, an end and a new outage have new Message-IDs (responses are lost: %p)',
  async (isLost) => {
    const world = mailWorld()
    world.losesResponses = isLost
    const counts = []
    for (const event of ['down', 'worsen', 'up', 'down']) {
      world[event]()
      await world.pass(100)
      counts.push(countIds(world))
    }
    expect(counts).toEqual([1, 2, 3, 4])
  },
)

test('a fleet that has lost its records gives the next outage a new Message-ID', async () => {
  const worlds = [mailWorld(), mailWorld()]
  worlds[1].time += 60_000
  for (const world of worlds) {
    world.down()
    await world.pass(10)
  }
  expect(countIds({ mails: worlds.flatMap(({ mails }) => mails) })).toBe(2)
})
