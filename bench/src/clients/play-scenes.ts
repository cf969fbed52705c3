import { cpus } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { machineTime } from '../measure/machine-time.ts'
import { nft } from '../outage/origins.ts'
import { ZONE_HEAD } from '../outage/rivals.ts'
import { type RunningPeer, startProgram } from '../peers/peer.ts'
import { unboundCommand } from '../peers/unbound.ts'
import { checkOfInit, serveCommand, writeConfiguration } from '../peers/windrose.ts'
import { takePort } from '../suites/bench.ts'
import { WORLD, ZONE } from '../world/world.ts'
import { type Certificates, makeCertificates } from './certificates.ts'
import { deploy, runVerb } from './deploys.ts'
import type { Outcome, Played } from './outcome.ts'
import { ClientPrograms } from './programs.ts'
import { KEEPS_ADDRESS, type Scene, WATCH_S } from './scenes.ts'
import { Site } from './site.ts'

const PORT = 8443
/** The browsers start in this time. Then the trials begin, one after the other, so that the clients' caches have different ages. */
const START_S = 30
const CALM_S = 70
/** The events follow each other, so that they meet the probes at different moments, and the deploys do not start at once. */
const APART_MS = 1700
/** A request takes up to 3 s, and a browser reports it up to 2 s later. */
const LAST_LINES_S = 6

interface Trial {
  readonly scene: Scene
  readonly name: string
  readonly url: string
  readonly fra: Site
  readonly iad: Site
}

/** Plays the scenes at once, each with a service and two sites of its own. Throws if a deploy fails. */
export async function playScenes(folder: string, scenes: readonly Scene[], hasHttp2: boolean): Promise<Played> {
  const certificates = makeCertificates(folder, `*.${ZONE}`)
  const port = takePort()
  const trials = scenes
    .flatMap((scene) => Array<Scene>(scene.trials ?? 1).fill(scene))
    .map((scene, i) => makeTrial(scene, i, { folder, certificates, hasHttp2, nameServer: `127.0.0.1:${port}` }))
  const sites = trials.flatMap(({ fra, iad }) => [fra, iad])
  const clients = new ClientPrograms(join(folder, 'clients'), certificates.authority)
  const yaml = configure(join(folder, 'init'), trials)
  const running: { readonly stop: () => Promise<void> }[] = [clients, ...sites]
  await nft(
    'table ip clients { set silent { type ipv4_addr; }; chain input { type filter hook input priority 0; ip daddr @silent drop; ip saddr @silent drop; }; }',
  )
  try {
    for (const site of sites) await site.start()
    const server = await startProgram('windrose', join(folder, 'windrose'), port, (own) => {
      writeConfiguration(yaml, ZONE_HEAD, { world: WORLD, place: { folder: own, port } })
      return serveCommand({ folder: own, port, database: '' })
    })
    running.push(server)
    running.push(await startProgram('unbound', join(folder, 'unbound'), 53, (own) => unboundCommand(own, 53, port)))
    const firstAt = Date.now() + 1000 * (START_S + CALM_S)
    const atOf = (index: number): number => firstAt + index * APART_MS
    await clients.start(
      trials.map(({ scene, url }, i) => ({
        url,
        from: atOf(i) - 1000 * leadOf(scene, i),
        isTuned: scene.isTuned === true,
      })),
    )
    await pause(firstAt - Date.now())
    const busyBefore = machineTime()
    const from = performance.now()
    const play = async (trial: Trial, index: number): Promise<Outcome> => {
      const { scene, url } = trial
      await pause(Math.max(0, atOf(index) - Date.now()))
      await Promise.all([pause(1000 * (WATCH_S + LAST_LINES_S)), begin(trial, server)])
      return { scene, hasHttp2, at: atOf(index), requests: clients.requests.filter((request) => request.url === url) }
    }
    const outcomes = await Promise.all(trials.map(play))
    const busyShare = (machineTime() - busyBefore) / 1e6 / (performance.now() - from) / cpus().length
    return { outcomes, busyShare }
  } finally {
    for (const program of running) await program.stop()
    await nft('delete table ip clients')
  }
}

/** How many seconds before the event the clients begin. A drain is hardest on clients that have only just got the address. */
function leadOf({ event }: Scene, index: number): number {
  return event === 'drain' || typeof event === 'object' ? 4 : 10 + ((37 * index) % (CALM_S - 10))
}

async function begin({ scene: { event }, name, fra }: Trial, server: RunningPeer): Promise<void> {
  if (event === 'refusal') await fra.stopProxy()
  else if (event === 'silence') await nft(`add element ip clients silent { ${fra.address} }`)
  else if (event === 'crash') fra.killApplication()
  else if (event === 'drain') await runVerb(server, ['drain', `${name}/fra`, '--reason', 'benchmark'])
  else if (event !== 'nothing') await deploy(server, name, fra, event)
}

interface Stage {
  readonly folder: string
  readonly certificates: Certificates
  readonly hasHttp2: boolean
  readonly nameServer: string
}

function makeTrial(scene: Scene, index: number, { folder, nameServer, ...stage }: Stage): Trial {
  const name = `s${index}`
  const host = `${name}.${ZONE}`
  const addresses = [`127.${10 + index}.1.1`, `127.${10 + index}.2.1`] as const
  const [fra, iad] = ['fra', 'iad'].map(
    (site, i) =>
      new Site(
        {
          ...stage,
          ...{ folder: join(folder, `${name}-${site}`), address: addresses[i]!, port: PORT, host, steeredName: host },
          recipe: scene.recipe,
          relaysTo: addresses[1 - i]!,
          nameServers: [nameServer, nameServer],
          // Java fails a request if its HTTP/2 connection is closed with it.
          ...(scene === KEEPS_ADDRESS && { closesConnections: true, hasHttp2: false }),
        },
        (_, response) => response.setHeader('access-control-allow-origin', '*').end(site),
      ),
  )
  return { scene, name, url: `https://${host}:${PORT}/`, fra: fra!, iad: iad! }
}

/** Each service has the check that `init` writes. */
function configure(folder: string, trials: readonly Trial[]): string {
  const check = checkOfInit(folder, `https://${ZONE}:${PORT}/healthz`).replace(/ }$/, ', tls: { verify: "off" } }')
  const checks = trials.map(({ name }) => `  ${name}: ${check.replace(ZONE, `${name}.${ZONE}`)}`)
  const services = trials.map(({ name, scene, fra, iad }) => {
    const pools = { fra: [fra.address], iad: [iad.address] }
    return [name, { policy: 'failover', checks: [name], min_answers: scene.minAnswers, pools }]
  })
  return `sites: { fra: {}, iad: {} }
checks:\n${checks.join('\n')}
services: ${JSON.stringify(Object.fromEntries(services))}
zones: { ${ZONE}: { records: zone, steer: { ${trials.map(({ name }) => `${name}: ${name}`).join(', ')} } } }\n`
}
