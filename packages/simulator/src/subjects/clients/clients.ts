import type { StatusBody } from '@windrose/api'
import { SILENCE_MS } from '@windrose/system'
import { connectivityOf, hasHad } from '../../evidence/connectivity.ts'
import { Contacts } from '../../evidence/contacts.ts'
import { isAsked, readServerStatus } from '../../evidence/truth.ts'
import { faultStep, observerOf, type SimulatedHistory, type Subject, WARM_MS } from '../../history.ts'
import type { SimulatedProcess } from '../../host/process.ts'
import type { ServerMachine } from '../../host/server-machine.ts'
import { broken, KEPT, type Ruling } from '../../ruling.ts'
import { ask } from '../../world/user.ts'
import type { World } from '../../world/world.ts'
import { judgeAlarm, watchedOf } from '../alarm/judge-alarm.ts'
import { EndpointOwner } from '../services/owner.ts'
import { Pusher } from '../services/pusher.ts'
import { addRoutine } from '../services/routine.ts'
import { clientsOf, configure, type DrawnService, drawService } from '../services/services.ts'
import { Harms } from './harms.ts'
import {
  allDownJudge,
  failbackJudge,
  judgeStranded,
  lastResortJudge,
  livingJudge,
  noReturnJudge,
} from './judge-answers.ts'
import { HoldJudge } from './judge-holds.ts'
import { pageJudge } from './judge-pages.ts'
import { ReportJudge } from './judge-reports.ts'
import { RoutineJudge } from './judge-routine.ts'
import { STATUS_MS, statusJudge } from './judge-status.ts'
import type { ClientSample, SampleJudge } from './sample.ts'
import { type Callers, Truth } from './truth.ts'

/**
 * The subject for promises C1 to C6, A1, A2 and A4: what each client gets of services with many features, on a day with deploys and small
 * failures.
 */
export const CLIENTS: Subject = {
  name: 'clients',
  share: 0.6,
  fears: ['burn', 'burn', 'burn', 'dead', 'sick', 'cut', 'killed', 'isolated', 'blind'],
  add: (history, draw) => {
    const { layout, steps, busyMs } = history
    const server = (): string => draw.pick(layout.servers).name
    const hasGrayKeys = draw.fork('gray keys').chance(0.4)
    for (let number = draw.between(2, 3); number > 0; number--) {
      const own = draw.fork(`service ${number}`)
      const service = { ...drawService(layout, number, own), hasGrayKeys }
      for (const owner of addService(history, service, server()).owners.values()) owner.drawSteps(own)
      addRoutine(history, service, own)
    }
    history.preparations.push(({ outside }) => Object.assign(outside, { hasRoutine: true }))
    if (draw.chance(0.25))
      steps.push(faultStep({ kind: 'hung', at: server() }, WARM_MS + draw.between(0, busyMs - HUNG_MS), HUNG_MS))
  },
}

const HUNG_MS = 45_000

/** Adds a service with its judges. Its callers send everything to one server, unless the service `pushesToAll`. */
export function addService(history: SimulatedHistory, service: DrawnService, server: string): Callers {
  const pushing = service.check === 'pushed' ? service.pools.flatMap(({ addresses }) => addresses) : []
  const receivers = service.pushesToAll ? history.layout.servers.map(({ name }) => name) : [server]
  const callers = {
    owners: new Map(service.pools.map((pool) => [pool, new EndpointOwner(history, pool, server)])),
    pushers: new Map(pushing.map((address) => [address, receivers.map((to) => new Pusher(history, address, to))])),
  }
  configure(history, service)
  history.preparations.push(({ trace }) => trace?.(`SERVICE ${JSON.stringify(service)}`))
  const truth = new Truth(service, callers, observerOf(history, Contacts))
  for (const { owner, site, feed, addresses, spare } of service.pools) {
    const known = {
      addresses: addresses.filter((address) => address !== spare),
      hasCallers: feed !== 'file' || pushing.length > 0,
      wasWithdrawn: truth.wasWithdrawn,
    }
    history.preparations.push(({ outside }) =>
      outside.pools.set(`${owner}/${site}`, known).set(`${service.name}/${site}`, known),
    )
  }
  addJudges(history, service, truth)
  if (service.check !== 'pushed') judgeAlarm(history, watchedOf(service))
  return callers
}

function addJudges(history: SimulatedHistory, service: DrawnService, truth: Truth): void {
  const hearing = connectivityOf(history)
  const clients = clientsOf(history, service)
  const routine = new RoutineJudge(service)
  const harms = new Harms(service, clients)
  const judgePages = pageJudge(harms.all)
  const reports = new ReportJudge(harms)
  const holds = new HoldJudge(service)
  const silent = new Set<string>()
  const newJudges = (): readonly SampleJudge[] => [
    livingJudge(),
    judgeStranded,
    allDownJudge(truth.votes, (address) => silent.has(address)),
    noReturnJudge((address) => silent.has(address)),
    routine.judge,
    failbackJudge(),
    holds.judge,
    lastResortJudge(),
    statusJudge(readProblems),
    reports.record,
  ]
  // The judges of several services take turns, since a caller may read only a few reports at once.
  const readsAheadMs = 1000 * history.judges.length
  /** By process, then by client. */
  const judges = new Map<SimulatedProcess | undefined, readonly (readonly SampleJudge[])[]>()
  history.judges.push(async (world) => {
    const { network, timeline, machines, servers } = world
    truth.observe({ world, hearing, now: timeline.now })
    routine.observe(world, (server) => truth.factsAt(server))
    await holds.observe(world, (server) => truth.factsAt(server))
    harms.observe(world, (server) => truth.factsAt(server))
    judgePages(world, timeline.now >= history.endMs)
    if (timeline.now === history.endMs - readsAheadMs)
      for (const reporter of servers) void reports.judge(world, hearing, reporter)
    for (const address of service.pools.flatMap(({ addresses }) => addresses))
      if (machines.some(({ member }) => !network.isHeard(member, address))) silent.add(address)
    for (const server of timeline.now < WARM_MS ? [] : servers) {
      const own = judges.get(server.process) ?? clients.map(newJudges)
      judges.delete(server.process)
      for (const [i, client] of isAsked(world, server) ? clients.entries() : []) {
        const answer = ask(world, server, service.name, client.site, client.family)?.addresses
        if (answer === undefined || isExcused(world, server)) continue
        judges.set(server.process, own)
        const breaks = (why: string): Ruling =>
          broken(
            `${server.name} gives clients of ${service.name} at ${client.site} [${answer.join(' ')}] for ${client.family}, although ${why}`,
          )
        const isAllowed = answer.every((address) => client.addresses.includes(address))
        world.rule('C1 fence', isAllowed ? KEPT : breaks('they may not use that'))
        if (!isAllowed) return
        for (const judge of own[i]!)
          await judge({ world, server, client, answer, facts: truth.factsAt(server), breaks })
      }
    }
  })
}

/** Counts the sample as excused if its server lacks processor time. */
function isExcused(world: World, { name }: ServerMachine): boolean {
  if (!hasHad(world, 'starved', name, SILENCE_MS)) return false
  world.rule('C1', 'EH2')
  if (world.timeline.now % STATUS_MS === 0) world.rule('A1', 'EH2')
  return true
}

/** All clients of all services share one status of each server. */
async function readProblems({ world, server }: ClientSample): Promise<StatusBody['problems']> {
  const at = world.timeline.now
  if (statuses.get(server)?.at !== at) statuses.set(server, { at, status: (await readServerStatus(world, server))! })
  return statuses.get(server)!.status.problems
}

const statuses = new WeakMap<ServerMachine, { readonly at: number; readonly status: StatusBody }>()
