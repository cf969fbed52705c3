import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { readConfiguration } from '@windrose/config'
import { openFleetState } from '@windrose/core'
import { isLoopback } from '@windrose/ip'
import { realMachine } from '@windrose/system'
import { CommandFailure, ExitCode, print, printNote } from '@windrose/terminal'
import { readDashboard } from '../serve/read-dashboard.ts'
import { serve } from '../serve/serve-verb.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { DEMO } from '../verbs/start.ts'
import { chooseStateDir, demoFile, readDownSites, writeDownSites } from './demo-files.ts'
import { startDemoTraffic } from './demo-traffic.ts'
import { DemoOrigins, planOrigins } from './origins.ts'

/**
 * `windrose demo`: runs the origins of four data centres on ports of 127.0.0.1, and a real server that probes them and steers
 * clients of the whole Internet to them, with made-up traffic. Runs until it is stopped, or until an origin cannot listen.
 */
export async function runDemo({ dashboard }: InputOf<typeof DEMO>): Promise<void> {
  chooseStateDir()
  const file = demoFile('windrose.yaml')
  const { configuration } = await readConfiguration(file)
  if (configuration === undefined) throw new CommandFailure('the demo configuration is damaged')
  const { stateDir } = configuration
  const origins = new DemoOrigins(planOrigins(configuration))
  process.on('exit', () => origins.stop())
  // The origins come first, so that a second demo ends before it touches the state of the running one.
  await origins.follow(new Set())
  // Each run starts without stopped sites and without drains of the last run.
  writeDownSites(stateDir, new Set())
  await openFleetState(realMachine.disk, stateDir).save(() => undefined)
  await serve({ config: file, transport: 'auto', ...(dashboard !== undefined && { dashboard }) })
  startDemoTraffic(configuration.listen[0]!.port)
  followDownSites(origins, stateDir).catch(({ message }: Error) => {
    printNote(`windrose: ${message}`)
    process.exit(ExitCode.unreachable)
  })
  print(formatWelcome(dashboard === undefined ? 'http://127.0.0.1:8053' : await describeDashboard(dashboard, stateDir)))
}

/** The demo has nothing to protect, so it prints its token. A server never does. */
async function describeDashboard(address: string, stateDir: string): Promise<string> {
  if (isLoopback((await readDashboard(address)).address)) return `http://${address}`
  const token = readFileSync(join(stateDir, 'token'), 'utf8').trim()
  return `https://${address.replace(/^(0\.0\.0\.0|\[::\])/, 'localhost')}
Accept its certificate, and sign in with the token ${token}`
}

/** Carries out `demo kill` and `demo heal`. It does not keep the process alive. */
async function followDownSites(origins: DemoOrigins, stateDir: string): Promise<never> {
  for (;;) {
    await sleep(FOLLOW_MS, undefined, { ref: false })
    const down = readDownSites(stateDir)
    for (const site of await origins.follow(down))
      printNote(`demo: origins of ${site} ${down.has(site) ? 'stopped' : 'started'}`)
  }
}

const FOLLOW_MS = 200

const formatWelcome = (dashboard: string): string => `
windrose answers for gslb.example on 127.0.0.1:5300 and [::1]:5300 (UDP and TCP).
Dashboard: ${dashboard}
The demo sends itself 200 queries a second, from simulated clients all over the world.

In another terminal:

  dig @127.0.0.1 -p 5300 www.gslb.example +subnet=81.2.69.0/24   # a client in London: Frankfurt's two addresses
  dig @127.0.0.1 -p 5300 www.gslb.example +subnet=128.32.0.0/24  # a client in California: San Jose's
  npx windrose demo kill fra                                     # within seconds London is answered with Ashburn
  npx windrose demo heal fra
  npx windrose explain www.gslb.example A --client 81.2.69.142   # why, stage by stage
  npx windrose status

No dig here? "apt install bind9-dnsutils", or: npx windrose query www.gslb.example --client 81.2.69.0/24
Ctrl-C ends it.
`
