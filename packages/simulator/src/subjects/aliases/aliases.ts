import { type Name, Rclass, Rtype, readName } from '@windrose/dns'
import { readAddress } from '@windrose/ip'
import { faultStep, type Subject, WARM_MS } from '../../history.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { addressAt } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import type { FaultKind } from '../../world/faults.ts'
import type { Resolution } from '../../world/outside.ts'
import { ask, formatAnswer } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

/** A service of aliases whose owner replaces their addresses, and resolvers that lie about them: S1 to S3. */
export const ALIASES: Subject = {
  name: 'aliases',
  share: 0.2,
  fears: ['misled', 'unresolved', 'killed', 'clock'],
  add: (history, draw) => {
    const { layout, settings, steps, preparations, judges, busyMs } = history
    const sites = layout.sites.slice(0, draw.between(1, 2))
    const lie = draw.pick(['nxdomain', 'servfail', 'no address', 'a dead address'] as const)
    const pools = Object.fromEntries(sites.map((site) => [site, [{ alias: nameOf(site) }]]))
    settings.services['cdn'] = { policy: 'all', checks: ['tcp'], pools }
    settings.zone.steer['cdn'] = 'cdn'

    let host = 1
    let changedAt = 0
    const addressOf = (site: string): string => addressAt(layout, site, SUBNET, host)
    for (const site of sites)
      history.addresses.push(addressAt(layout, site, SUBNET, 1), addressAt(layout, site, SUBNET, 2))
    preparations.push(({ outside, network }) => {
      for (const site of sites) {
        outside.names.set(`${nameOf(site)}.`, ({ from, qtype }) => {
          if (!network.has('misled', from.name)) return recordsOf(site, qtype, addressOf(site))
          return lie === 'a dead address' ? recordsOf(site, qtype, NOWHERE) : lie === 'no address' ? [] : lie
        })
      }
    })
    steps.push({
      atMs: WARM_MS + draw.between(0, busyMs),
      text: 'the aliases of cdn get other addresses',
      run: ({ timeline }) => {
        ;[host, changedAt] = [host + 1, timeline.now]
      },
    })
    const misled = faultStep(
      { kind: 'misled', at: draw.pick(layout.servers).name },
      WARM_MS + draw.between(0, 10_000),
      50_000,
    )
    steps.push({ ...misled, text: `${misled.text}: ${lie} for cdn` })

    judges.push((world) => {
      const { timeline, network } = world
      if (timeline.now < WARM_MS || timeline.now % JUDGE_MS !== 0) return
      const isCalm =
        timeline.now > changedAt + CALM_MS &&
        network.faultsWithin(CALM_MS).length === 0 &&
        !network.faultsWithin(RETRY_MS).some(({ kind }) => kind === 'misled' || kind === 'unresolved')
      const isHealthy = network.episodes.every(({ fault }) => HARMLESS.includes(fault.kind))
      for (const server of world.servers) {
        const answer = ask(world, server, 'cdn')
        if (answer === undefined) continue
        const said = `${server.name} answers ${formatAnswer(answer)} for cdn`
        const wanted = sites.map(addressOf)
        const isOld = answer.addresses.some((address) => !wanted.includes(address))
        world.rule(
          'S3 alias',
          isHealthy && isCalm ? brokenBy(isOld && `${said}, whose aliases have ${wanted.join(' ')}`) : 'ES7',
        )
        const exception = isHealthy ? hasStartedMisled(world, server) && 'ES8' : 'ES7'
        const isServed = answer.addresses.some((address) => network.isUp(address))
        world.rule('S2 alias', exception || brokenBy(!isServed && `${said}, whose addresses pass their checks`))
      }
    })
  },
}

function hasStartedMisled({ network }: World, { name, process }: ServerMachine): boolean {
  return network.episodes.some(
    ({ fault, from }) => fault.at === name && fault.kind === 'misled' && from < process!.startedAt + WARM_MS,
  )
}

function nameOf(site: string): string {
  return `${site}.cdn.invalid`
}

function recordsOf(site: string, qtype: number, address: string): Resolution {
  const owner = readName(`${nameOf(site)}.`) as Name
  return qtype === Rtype.A ? [{ owner, rtype: Rtype.A, rclass: Rclass.IN, ttl: 5, rdata: readAddress(address)! }] : []
}

/** Faults under which all endpoints pass all checks. */
const HARMLESS: readonly FaultKind[] = [
  'misled',
  'unresolved',
  'clock',
  'killed',
  'stopped',
  'lost',
  'slow',
  'emptied',
  'storeless',
  'full',
  'hung',
]
const NOWHERE = '10.99.80.1'
const SUBNET = 80
const JUDGE_MS = 2000
/** A resolver that has failed is asked again after a minute at most. */
const RETRY_MS = 70_000
const CALM_MS = 20_000
