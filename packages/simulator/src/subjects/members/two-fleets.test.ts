import { beginHistory, faultStep } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { play } from '../../play.ts'
import { ask, call, read } from '../../world/user.ts'

const at = (atMs, run) => ({ atMs, text: '', run })
const drain = (name, target) => (world) =>
  call(world, world.server(name), {
    method: 'POST',
    path: 'overrides',
    body: { target, action: 'drain', reason: name },
  })

/** Four servers with one store. Without keys, ns1 and ns2 are production, and the others staging. */
function twoFleets(isSigned = false) {
  const history = beginHistory(1, layoutOf(['ams', 'ord', 'sin', 'gru'], { stores: ['cloud'], isSigned }), 0)
  const { settings } = history
  const pools = { ams: ['10.1.0.1'], ord: ['10.2.0.1'], sin: ['10.3.0.1'] }
  settings.services.web = { policy: 'failover', checks: ['tcp'], pools }
  settings.zone.steer.www = 'web'
  const giveZone = (world, zone, ...names) =>
    world.configure(
      { ...settings, more: { zones: { [zone]: { records: 'records.zone', ...settings.zone } } } },
      names.map((name) => world.server(name)),
    )
  history.preparations.push((world) => giveZone(world, 'staging.test', 'ns3', 'ns4'))
  return { history, giveZone }
}

/** Plays the history, and returns what each server says at its end. */
async function lookAtEnd(history) {
  const seen = {}
  const look = async (world) => {
    for (const server of world.servers) {
      const { overrides, problems } = (await read(world, server, 'GET /api/v1/status')).body
      seen[server.name] = {
        drainedBy: overrides.map(({ reason }) => reason).sort(),
        strangers: problems.flatMap(({ kind, subject }) => (kind === 'name_in_use' ? subject : [])).sort(),
        answer: ask(world, server, 'www').addresses,
      }
    }
  }
  history.steps.push(at(history.endMs - 1000, look))
  expect((await play(history)).breach).toBeUndefined()
  return seen
}

test('H18: a drain in staging moves no client of production, also at a server that has lost its disk', async () => {
  const { history } = twoFleets()
  history.steps.push(at(15_000, drain('ns3', 'ams')), faultStep({ kind: 'wiped', at: 'ns2' }, 20_000, 2000))
  const production = { drainedBy: [], strangers: ['gru/ns4', 'sin/ns3'], answer: ['10.1.0.1'] }
  const staging = { drainedBy: ['ns3'], strangers: ['ams/ns1', 'ord/ns2'], answer: [] }
  expect(await lookAtEnd(history)).toEqual({ ns1: production, ns2: production, ns3: staging, ns4: staging })
})

test('H18: a server that returns from a crash with another zone stays in its fleet', async () => {
  const { history, giveZone } = twoFleets()
  history.steps.push(
    faultStep({ kind: 'killed', at: 'ns1' }, 15_000, 5000),
    at(18_000, (world) => giveZone(world, 'renamed.test', 'ns1')),
    at(35_000, drain('ns1', 'ams')),
  )
  const { ns2, ns3 } = await lookAtEnd(history)
  expect(ns2).toEqual({ drainedBy: ['ns1'], strangers: ['gru/ns4', 'sin/ns3'], answer: ['10.2.0.1'] })
  expect(ns3.drainedBy).toEqual([])
})

test('H18: servers that list the keys of each other are one fleet, whatever their zones', async () => {
  const { history } = twoFleets(true)
  history.steps.push(at(15_000, drain('ns3', 'ams')))
  expect((await lookAtEnd(history)).ns1).toEqual({ drainedBy: ['ns3'], strangers: [], answer: ['10.2.0.1'] })
})
