import { rmSync, writeFileSync } from 'node:fs'
import { eventually } from '../support/processes.ts'
import type { Clients } from './clients.ts'
import { type End, type Fault, killed } from './faults.ts'
import { PORTS } from './network.ts'
import { SITES, type World } from './world.ts'

const PATIENCE_MS = 60_000
const { origin, store } = PORTS

/** Faults in which a server cannot see, or has to remember what it saw. */
export const BLIND_FAULTS: readonly Fault[] = [
  {
    name: 'its check cannot run',
    figure: 'unconfirmed',
    loses: true,
    begin: async (world, site) => {
      rmSync(world.tokenOf(site))
      return async () => writeFileSync(world.tokenOf(site), 'token')
    },
  },
  {
    name: 'the only place that can probe it is lost',
    figure: 'unconfirmed',
    loses: true,
    always: (port) => [`oifname ${port} tcp dport ${origin}`],
    begin: killed('server', 'agent'),
  },
  {
    name: 'own uplink away',
    figure: 'uplink',
    loses: false,
    drops: (port) => [`iifname ${port} th sport != { ${PORTS.dns}, ${store}, ${origin} }`],
    begin: async (world, site) => {
      world.network.dropInside(site, [`tcp dport { ${store}, ${origin} }`])
      return async () => world.network.dropInside(site, [])
    },
  },
  {
    name: 'resolver lost, and name server started without it',
    figure: 'resolver',
    loses: false,
    drops: (port) => [`iifname ${port} th dport ${PORTS.resolver}`],
    begin: async (world, site) => {
      const start = await killed('server', 'agent')(world, site)
      await start()
      return async () => {}
    },
  },
  { name: 'kill -9 just after a verdict', figure: 'restart', loses: true, lastsS: 12, begin: restartedBeside(true) },
  {
    name: 'a server returns after a failure',
    figure: 'restart',
    loses: true,
    lastsS: 12,
    begin: restartedBeside(false),
  },
]

/** Kills the origin of a site and the name server of the next. That starts again when all other servers know of the failure. */
function restartedBeside(seesFailure: boolean): (world: World, site: number, clients: Clients) => Promise<End> {
  return async (world, site, clients) => {
    const next = (site + 1) % world.sites.length
    const knows = (server: number) =>
      eventually(
        () => clients.given(server, site),
        (given) => given !== site,
        PATIENCE_MS,
      )
    const killServer = () => killed('server')(world, next)
    const early = seesFailure ? undefined : await killServer()
    const repair = await killed('origin')(world, site)
    const start = early ?? (await knows(next).then(killServer))
    await Promise.all(world.sites.filter((server) => server !== next).map(knows))
    clients.note(`${SITES[next]}: name server starts`)
    await start()
    return repair
  }
}

/**
 * Resolves to the seconds until the log, `status` and the metrics of every running server, and a notice, have said that nobody
 * can check the site; to Infinity if they have not by the end of the fault.
 */
export async function timeExplanation(world: World, site: number, withinMs: number): Promise<number> {
  const start = performance.now()
  const until = (look: () => boolean | Promise<boolean>) =>
    eventually(look, Boolean, start + withinMs - performance.now())
  const isExplained = async (server: number) => {
    const logged = world.outputOf(server).length
    await until(() => world.outputOf(server).includes(`"event":"${KIND}"`, logged))
    await until(async () => (await world.get(server, '/api/v1/status')).includes(`"kind":"${KIND}"`))
    await until(async () => METRIC.test(await world.get(server, '/metrics')))
  }
  const isNotified = () =>
    world.outside.notices.some(({ at, kind, subject }) => at > start && kind === KIND && subject === SITES[site])
  const servers = world.sites.filter((server) => world.isRunning(server))
  return Promise.all([...servers.map(isExplained), until(isNotified)]).then(
    () => (performance.now() - start) / 1000,
    () => Number.POSITIVE_INFINITY,
  )
}

const KIND = 'endpoints_unconfirmed'
const METRIC = new RegExp(`^windrose_problems\\{.*kind="${KIND}".*\\} [1-9]`, 'm')
