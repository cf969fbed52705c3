import type { AvailabilityBody } from '@windrose/api'
import type { SimulatedHistory } from '../../history.ts'
import { brokenBy } from '../../ruling.ts'
import { read } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

type Report = AvailabilityBody['services'][number]

/** An outage that a service has truly had. */
export interface ActualOutage {
  readonly service: string
  /** For so long no pool worked. */
  readonly forMs: number
  readonly hasLastResort: boolean
}

const TICK_MS = 100
/** The servers step at different moments, and a report ends with the latest step. */
const STEP_SECONDS = 3
/** The check time and the TTL pass before the last resort answers, and again before it has ended. */
const TURN_SECONDS = 30

/**
 * Judges promise A14, at the end of a history: each server reports the time that any server has measured, once, and all report about the
 * same loss. The history must give the servers time to meet, and must not destroy the only copy of a measurement.
 */
export function judgeAvailability(history: SimulatedHistory, outages: readonly ActualOutage[]): void {
  const measured = new Map(outages.map(({ service }) => [service, new Set<number>()]))
  history.preparations.push(({ servers, timeline }) => {
    for (const server of servers) {
      server.shareFollowers.push(({ services, elapsedMs }) => {
        const [first, end] = [timeline.now - elapsedMs, timeline.now].map((time) => Math.round(time / TICK_MS))
        for (const [service, ticks] of measured)
          for (let tick = first!; services.has(service) && tick < end!; tick++) ticks.add(tick)
      })
    }
  })
  history.judges.push(async (world) => {
    if (world.timeline.now < history.endMs) return
    for (const outage of outages) {
      const reports = await readReports(world, outage.service)
      judgeTime(world, reports, (measured.get(outage.service)!.size * TICK_MS) / 1000)
      judgeLoss(world, reports)
      judgeLastResort(world, reports, outage)
    }
  })
}

/** By the name of the server. */
async function readReports(world: World, name: string): Promise<ReadonlyMap<string, Report>> {
  const reports = new Map<string, Report>()
  for (const server of world.servers) {
    const { body } = (await read(world, server, 'GET /api/v1/availability'))!
    reports.set(server.name, body.services.find(({ service }) => service === name)!)
    world.trace?.(`${server.name} reports ${JSON.stringify(reports.get(server.name))}`)
  }
  return reports
}

function judgeTime(world: World, reports: ReadonlyMap<string, Report>, seconds: number): void {
  for (const [server, { service, measuredSeconds, lastResortSeconds = 0 }] of reports) {
    const counted = measuredSeconds + lastResortSeconds
    const text = `${server} reports ${counted.toFixed(1)} s of ${service}, and the fleet has measured ${seconds} s`
    world.rule('A14 once', brokenBy(counted > seconds + STEP_SECONDS && text))
    world.rule('A14 gaps', brokenBy(counted < seconds - STEP_SECONDS && text))
  }
}

function judgeLoss(world: World, reports: ReadonlyMap<string, Report>): void {
  const all = [...reports.values()]
  const losses = all.map(({ lostSeconds, lastResortSeconds = 0 }) => lostSeconds + lastResortSeconds)
  const differ = Math.max(...losses) - Math.min(...losses) > Math.max(STEP_SECONDS, 0.1 * Math.max(...losses))
  world.rule('A14 loss', brokenBy(differ && `the servers report ${losses.join(' s and ')} s for ${all[0]!.service}`))
}

function judgeLastResort(world: World, reports: ReadonlyMap<string, Report>, outage: ActualOutage): void {
  const seconds = outage.hasLastResort ? outage.forMs / 1000 : 0
  for (const [server, { lastResortSeconds = 0 }] of reports) {
    const isWrong = Math.abs(lastResortSeconds - seconds) > (outage.hasLastResort ? TURN_SECONDS : 0)
    const text = `${server} reports ${lastResortSeconds} s on the last resort of ${outage.service}, expected ${seconds} s`
    world.rule('A14 last resort', brokenBy(isWrong && text))
  }
}
