import type { Fleet } from '@windrose/fleet'
import { countVotes } from '@windrose/health'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { presentState, type Referrers } from '@windrose/what-if'
import { whoAsks } from '../../control/access/limit-callers.ts'
import { flattenProblem } from '../../control/print-values.ts'
import type { Server } from '../../core/server.ts'
import { recentQueries } from '../traffic/client-shares.ts'
import type { Traffic } from '../traffic/traffic-meter.ts'
import { admitCandidate, admitRevision, isOnDisk, orThrowConcealed } from './candidate.ts'

/** The route that shows what a candidate would change. Only an administrator's request runs the candidate's checks, reads its sources and sees tokens. */
export function addPlanRoute(
  { host, routes, served, fleet }: Server,
  traffic: Traffic,
  added: Source<readonly AddedEndpoint[]>,
  referrers: () => Referrers,
): void {
  const { clock, disk, whatIf } = host
  routes.add('POST /api/v1/plan', async ({ config, files, revision }, { caller, signal, request }) => {
    const isAdministrator = caller?.role === 'administer'
    // Read from the disk, a candidate has its keys and databases too.
    const sent = isAdministrator && files !== undefined && (await isOnDisk(disk, files)) ? undefined : files
    const { compiled } = served.current
    const candidate =
      config === undefined
        ? admitRevision(revision, caller, compiled)
        : await admitCandidate(disk, config, sent, caller, compiled)
    const present = {
      ...presentState(served.current, fleet, clock.wallMs()),
      added: added.current,
      referrers: { ...referrers(), ...(!isAdministrator && { tokens: [] }) },
      recent: recentQueries(traffic, compiled.configuration.services),
    }
    // A check can send the secrets of this machine to any address, and start its programs. A source can name any file.
    const trial = { states: targetStates(fleet), ...(isAdministrator ? {} : { whyNotRun: NEEDS_ROLE }) }
    const task = { kind: 'plan', present, candidate: candidate.files, trial } as const
    const plan = await orThrowConcealed(await whatIf.run(task, whoAsks(request), signal), candidate)
    const concealed = await Promise.all(plan.warnings.map(candidate.conceal))
    // A warning without its text would only alarm.
    const warnings = plan.warnings.filter((warning, i) => concealed[i] === warning).map(flattenProblem)
    return { ...plan, warnings }
  })
}

const NEEDS_ROLE = 'needs the role administer'

function targetStates(fleet: Fleet): ReadonlyMap<string, number> {
  const { targets } = fleet.endpointIndex
  const { global } = countVotes(fleet.voters(), new Uint8Array(targets.length))
  return new Map(targets.map(({ id }, i) => [id, global[i]!]))
}
