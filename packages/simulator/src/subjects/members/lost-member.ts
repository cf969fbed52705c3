import { noticesOf } from '../../evidence/notice.ts'
import { beginHistory, faultStep, type SimulatedHistory, WARM_MS } from '../../history.ts'
import { layoutOf } from '../../layout.ts'
import { brokenBy } from '../../ruling.ts'
import type { Fault } from '../../world/faults.ts'
import { read } from '../../world/user.ts'
import { passDays } from '../sources/days.ts'

/** The time by which the servers have dropped the entry that the stores have lost. */
export const FORGOTTEN_MS = 180_000
const DAYS_MS = 100_000
const NOTICED_MS = 15_000

/** Builds a history for promise A11: a fault silences ns3 or agent1 for good, and 40 days pass. */
export function lostMember(fault: Fault, endMs: number, isSigned = true): SimulatedHistory {
  const layout = layoutOf(['ams', 'ord', 'sin'], { agents: ['nrt'], stores: ['ams', 'ord'], isSigned })
  const history = { ...beginHistory(1, layout, 0), endMs }
  const lost = [...layout.servers, ...layout.agents].find(({ name }) => name === fault.at)!
  const name = `${lost.site}/${lost.name}`
  const isAbout = ({ kind, subject }: { kind: string; subject: string }): boolean =>
    kind === 'witness_lost' && subject === name
  history.settings.more['notify'] = [{ url: 'http://pager.invalid/' }]
  history.steps.push(faultStep(fault, WARM_MS))
  passDays(history, DAYS_MS, 40)
  history.judges.push(async (world) => {
    const { timeline, network } = world
    const isExcused = network.skippedMs === 0 ? fault.kind === 'stopped' && lost.role === 'agent' : !isSigned
    if (isExcused) return world.rule('A11', 'EA11')
    for (const server of world.servers) {
      if (server.member === lost || timeline.now < Math.max(WARM_MS, server.readyAt) + NOTICED_MS) continue
      const status = await read(world, server, 'GET /api/v1/status')
      if (status === undefined) continue
      world.rule('A11', brokenBy(!status.body.problems.some(isAbout) && `${server.name} does not miss ${name}`))
    }
    const isResolved = noticesOf(world).some((notice) => isAbout(notice) && notice.status === 'up')
    world.rule('A11 ticket', brokenBy(isResolved && `the ticket about ${name} is resolved`))
  })
  return history
}
