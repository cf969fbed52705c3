import type { ExplanationBody } from '@windrose/api'
import type { AddedEndpoint } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import { type ClientQuestion, DatabaseReaders, explainQuestion, presentState, questionOf } from '@windrose/what-if'
import { whoAsks } from '../../control/access/limit-callers.ts'
import { ApiError } from '../../control/api-error.ts'
import { printTime } from '../../control/print-values.ts'
import type { Server } from '../../core/server.ts'
import { recallState } from '../history/recall-state.ts'
import type { History } from '../history/recorder.ts'
import { mainName } from '../status/main-service.ts'
import { recentQueries } from '../traffic/recent-queries.ts'
import type { Traffic } from '../traffic/traffic-meter.ts'
import { admitCandidate } from './candidate.ts'
import { orThrow } from './or-throw.ts'
import { addPlanRoute } from './plan-route.ts'

interface Needs {
  readonly history: History
  readonly traffic: Traffic
  readonly added: Source<readonly AddedEndpoint[]>
}

/** Routes for explanations, simulations and replays, which change nothing. Slow ones run in a separate thread, one at a time. */
export function startWhatIf(core: Server, needs: Needs): void {
  const server = { ...core, ...needs }
  addPlanRoute(server)
  const {
    host: { whatIf },
    routes,
    served,
    fleet,
    history,
    now,
  } = server
  const readers = new DatabaseReaders()
  const present = () => presentState(served.current, fleet, now())
  const withAdded = () => ({ ...present(), added: needs.added.current })

  routes.add('GET /api/v1/explain', async (asked, { request }) => {
    const who = whoAsks(request)
    const question = questionOf(asked, asked.name ?? mainName(served.current.compiled))
    if ('area' in question) return orThrow(await whatIf.run({ kind: 'explain', present: present(), question }, who))
    const at = asked.at ?? asked.code?.at
    if (at !== undefined) return explainAt(at, question, who)
    const { snapshot, compiled } = served.current
    const explanation = explainQuestion(question, { snapshot, ...compiled }, readers)
    if (explanation === undefined) throw new ApiError(400, 'this question does not fit into a DNS message')
    return explanation
  })
  async function explainAt(at: number, question: ClientQuestion, who: string): Promise<ExplanationBody> {
    const { from, to } = history.week
    if (at < from || at > to) throw new ApiError(400, `the history goes from ${printTime(from)} to now`)
    return orThrow(await whatIf.run({ kind: 'past', past: await recallState(server, at), question }, who))
  }

  routes.add('POST /api/v1/simulate', async ({ files, ...asked }, { caller, reply }) => {
    const { compiled } = served.current
    const other = asked.config === undefined ? undefined : admitCandidate(asked.config, files, caller, compiled)
    const weighed = {
      ...(other === undefined ? present() : withAdded()),
      recent: recentQueries(server.traffic, compiled.configuration.services),
    }
    const result = await whatIf.run(
      { kind: 'simulate', present: weighed, whatIf: asked, candidate: other?.files },
      whoAsks(reply.request),
    )
    return orThrow(result, other?.conceal)
  })
  routes.add('POST /api/v1/replay', async ({ files, ...request }, { caller, reply }) => {
    const other = admitCandidate(request.config, files, caller, served.current.compiled)
    const result = await whatIf.run(
      { kind: 'replay', present: withAdded(), request, candidate: other.files },
      whoAsks(reply.request),
    )
    return orThrow(result, other.conceal)
  })
}
