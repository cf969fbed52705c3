import { decide, UNPLACED } from '@windrose/steering'
import { openApi } from './control-api.ts'
import { ProbingFleet } from './probing-fleet.ts'
import { CONFIG } from './server.ts'

const CHECK = 'timeout: 2s, fast_interval: 1s, when_unreliable: avoid'

/**
 * A server and some agents with real probers, whose only service `web` has these keys. `share` gives the share of the probes of an
 * address that fail. They fail evenly, and never twice in a row below a half.
 */
export async function openSickFleet(web, edit = (config) => config, agents = ['iad', 'sin']) {
  const fleet = new ProbingFleet()
  const notices = []
  const base = CONFIG.replace('timeout: 2s', CHECK)
    .replace(', plain: plain', '')
    .replaceAll(/, capacity: \d+/g, '')
  const service = `  web: { checks: [tcp], ${web} }\n`
  const config = `${base.replace(/(?<=services:\n).*(?=geo:)/s, service)}notify: [{ url: "http://127.0.0.1:1" }]\n`
  const server = await fleet.start('ns1', edit(config), {
    sendNotification: async (_, notice) => void notices.push(notice),
  })
  for (const name of agents) fleet.startAgent(name)
  const api = await openApi(server)
  const debts = new Map()
  const world = {
    server,
    api,
    notices,
    share: (_address, _check, _member) => 0,
    async pass(seconds) {
      for (let i = 0; i < seconds; i++) {
        await fleet.clock.advance(1000)
        await new Promise(setImmediate)
      }
    },
    /** The addresses that a client gets which prefers the sites in this order. */
    answer(sites = [0, 1, 2], name = 'web') {
      const { configuration, table } = server.fleet.endpointIndex
      const service = configuration.services.find((candidate) => candidate.name === name)
      const { variants } = decide(service, 'ipv4', { ...UNPLACED, sites }, table.health)
      return [...new Set(variants.flatMap(({ endpoints }) => endpoints.map(({ label }) => label)))].sort()
    },
    /** Returns each different answer of that time, in order. */
    async watch(seconds) {
      const seen = [world.answer().join(' ')]
      for (let i = 0; i < seconds; i++) {
        await world.pass(1)
        if (world.answer().join(' ') !== seen.at(-1)) seen.push(world.answer().join(' '))
      }
      return seen
    },
    told: () => notices.map(({ kind, severity, status }) => `${kind} ${severity} ${status}`),
    status: async () => (await api.get('/api/v1/status')).json(),
    async close() {
      await api.close()
      await fleet.close()
    },
  }
  fleet.resultOf = (name, { address, check }) => {
    const share = world.share(address, check, name)
    const debt = share === 0 ? 0.99 : (debts.get(name + address) ?? 0.99) + share
    debts.set(name + address, debt % 1)
    return debt >= 1 ? { outcome: 'failure', reason: 'status 503' } : {}
  }
  // The disk is real, and the server reads its earlier incidents and notices first.
  while (!server.incidents.hasStarted || server.notifier.polledAt < 0) await world.pass(2)
  // However long that took, each test begins at the same moment between two probes.
  while (fleet.clock.monotonicMs() % 10_000 !== 0) await world.pass(1)
  await world.pass(30)
  return world
}
