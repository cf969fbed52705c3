import { Rtype } from '@windrose/dns'
import { beginHistory, faultStep, type HistoryStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { RandomStream } from '../../random-stream.ts'
import { FLEET } from '../../world/faults.ts'
import { resolve, SECONDARIES, transfer } from '../../world/resolver.ts'
import { call, read } from '../../world/user.ts'
import { passDays } from '../sources/days.ts'
import { START } from './start.ts'

async function playWith(steps: HistoryStep[], layout = layoutOf(['ams', 'ord'], { isSigned: false })) {
  const history = beginHistory(1, layout, 60_000)
  START.add(history, new RandomStream(1))
  history.settings.zone.secondaries = SECONDARIES
  history.settings.zone.templates = { '*.tenants': 'tenant', '*.deep.down': 'tenant' }
  history.settings.services.fixed = { policy: 'all', pools: { ams: ['10.1.0.1'] } }
  Object.assign(history.settings.zone.steer, { fixed: 'fixed' })
  const endMs = Math.max(...steps.map(({ atMs }) => atMs)) + 500
  expect((await play({ ...history, steps, judges: [], endMs })).breach).toBeUndefined()
}

const at = (atMs, run) => ({ atMs, text: '', run })
const register = (atMs, service) =>
  at(atMs, (world) =>
    call(world, world.server('ns1'), {
      method: 'PUT',
      path: `services/${service}/pools/ams/endpoints/10.1.60.1`,
      body: {},
    }),
  )
const look = (atMs, seen, name = 'ns2') =>
  at(atMs, async (world) => {
    const server = world.server(name)
    const rcodes = (labels, qtype = Rtype.A) => labels.map((label) => resolve(server, label, qtype).rcode).join()
    seen.push({
      open: rcodes(['late', 'A.Tenants', 'tenants', 'down']),
      challenge: rcodes(['_acme-challenge.late'], Rtype.TXT),
      others: rcodes(['nothing', 'xtenants', 'ns1', 'fixed'], Rtype.AAAA) + rcodes(['late'], Rtype.MX),
      copy: transfer(server)?.filter((line) => line.endsWith('60.1')).length,
      ready: (await read(world, server, 'GET /readyz')).status,
      isProblem: JSON.stringify(await read(world, server, 'GET /api/v1/status')).includes('fleet_not_heard'),
    })
  })

const others = 'NXDOMAIN,NXDOMAIN,NOERROR,NOERRORNOERROR'
const HEARD = { challenge: 'NOERROR', others, ready: 200, isProblem: false }

test('a server with an empty disk denies nothing that its fleet may know, also after a restart, until it has read a store', async () => {
  const seen = []
  await playWith([
    register(4000, 'late'),
    register(4000, 'a.tenants.gslb.test'),
    faultStep({ kind: 'wiped', at: 'ns2' }, 6000, 1000),
    faultStep({ kind: 'unresolved', at: 'ns2' }, 6000, 14_000),
    look(12_000, seen),
    faultStep({ kind: 'stopped', at: 'ns2' }, 13_000, 1000),
    look(19_000, seen),
    look(28_000, seen),
    faultStep({ kind: 'storeless', at: FLEET }, 29_000),
    faultStep({ kind: 'killed', at: 'ns2' }, 29_000, 1500),
    look(36_000, seen),
  ])
  const open = 'SERVFAIL,SERVFAIL,SERVFAIL,SERVFAIL'
  const unheard = { open, challenge: 'SERVFAIL', others, copy: undefined, ready: 503, isProblem: true }
  const heard = { ...HEARD, open: 'NOERROR,NOERROR,NOERROR,NXDOMAIN', copy: 2 }
  expect(seen).toEqual([unheard, unheard, heard, heard])
})

test('the first answer of a server that was away has the hosts that came meanwhile', async () => {
  const rcodes = new Set()
  const asks = Array.from({ length: 300 }, (_, i) =>
    at(8000 + 20 * i, (world) => rcodes.add(resolve(world.server('ns2'), 'a.tenants', Rtype.A)?.rcode)),
  )
  await playWith([
    faultStep({ kind: 'stopped', at: 'ns2' }, 4000, 4000),
    register(5000, 'a.tenants.gslb.test'),
    ...asks,
  ])
  expect([...rcodes]).toEqual([undefined, 'NOERROR'])
})

test.each([
  ['the first server of a fleet, whose other stores are not there yet,', ['ams', 'ord']],
  ['a server without stores', []],
])('%s is ready, and denies names', async (_, stores) => {
  const seen = []
  const layout = layoutOf(['ams'], { stores, isSigned: false })
  await playWith([faultStep({ kind: 'lost', at: 'store2' }, 0), look(6000, seen, 'ns1')], layout)
  expect(seen).toEqual([{ ...HEARD, open: 'NOERROR,NXDOMAIN,NXDOMAIN,NXDOMAIN', copy: 0 }])
})

test.each([
  ['a day old answers at once without a store', 1, undefined, [true, true, true]],
  ['days old waits for a store, and answers when one comes', 3, 30_000, [false, true, true]],
  ['days old answers in the end although no store comes', 3, undefined, [false, false, true]],
])('a server whose state is %s', async (_, days, lostMs, expected) => {
  const answers = []
  const steps = [
    faultStep({ kind: 'storeless', at: FLEET }, 9000, lostMs),
    // This saves the state again, which must not make it young.
    faultStep({ kind: 'stopped', at: 'ns2' }, 16_000, 2000),
    ...[30_000, 50_000, 68_000].map((atMs) =>
      at(atMs, (world) => answers.push(resolve(world.server('ns2'), 'fixed', Rtype.A)?.rcode === 'NOERROR')),
    ),
  ]
  passDays({ steps }, 8000, days)
  await playWith(steps)
  expect(answers).toEqual(expected)
})
