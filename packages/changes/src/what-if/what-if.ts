import { Readable } from 'node:stream'
import type { Call, Server } from '@windrose/core'
import { ApiError, authorOf, callerKeyOf, formatTime, orThrow } from '@windrose/core'
import { type Name, ROOT, readName } from '@windrose/dns'
import type { History, TrafficMeter } from '@windrose/history'
import { recallState, recentQueries, servicesBySize } from '@windrose/history'
import { explainUnreliable } from '@windrose/monitoring'
import { type AddedEndpoint, type Generation, namesByService } from '@windrose/snapshot'
import type { Source } from '@windrose/system'
import {
  capturePresentState,
  DatabaseReaders,
  explainQuestion,
  questionOfRequest,
  type Referrers,
  type WhatIfTask,
} from '@windrose/what-if'
import { admitCandidate, orThrowConcealed } from './candidate.ts'
import { createPlanner, type Planner } from './plan-route.ts'

interface Needs {
  readonly history: History
  readonly traffic: TrafficMeter
  readonly added: Source<readonly AddedEndpoint[]>
  readonly referrers: () => Referrers
}

/**
 * Answers questions that change nothing: explain, simulate, replay and plan. The package `what-if` computes the answers, the slow ones
 * in a separate thread, one at a time. `candidate.ts` decides which files a caller may try.
 */
export function startWhatIf(server: Server, { history, traffic, added, referrers }: Needs): Planner {
  const { host, routes, served, fleet } = server
  const readers = new DatabaseReaders()
  const present = () => capturePresentState(served.current, fleet, host.clock.wallMs())
  const withAdded = () => ({ ...present(), added: added.current })
  const run = <Task extends WhatIfTask>(task: Task, { request, signal }: Call) =>
    host.whatIf.run(task, callerKeyOf(request), signal)

  routes.add('GET /api/v1/explain', async (asked, call) => {
    const question = questionOfRequest(asked, asked.name ?? mainName(served.current.compiled))
    if ('area' in question) return orThrow(await run({ kind: 'explain', present: present(), question }, call))
    const at = asked.at ?? asked.code?.at
    if (at !== undefined) {
      const { from, to } = history.week
      if (at < from || at > to) throw new ApiError(400, `the history goes from ${formatTime(from)} to now`)
      const past = await recallState(server, history, at, call.signal)
      return orThrow(await run({ kind: 'past', past, question }, call))
    }
    const { snapshot, compiled } = served.current
    const explanation = explainQuestion(
      question,
      { snapshot, ...compiled, remarksOn: (service) => explainUnreliable(fleet, service) },
      readers,
    )
    if (explanation === undefined) throw new ApiError(400, 'this question does not fit into a DNS message')
    return explanation
  })

  routes.add('POST /api/v1/simulate', async ({ files, ...whatIf }, call) => {
    const { compiled } = served.current
    const other =
      whatIf.config === undefined
        ? undefined
        : await admitCandidate(host.disk, whatIf.config, files, call.caller, compiled)
    const weighed = {
      ...(other === undefined ? present() : withAdded()),
      author: authorOf(call.caller, undefined),
      recent: recentQueries(traffic, compiled.configuration.services),
    }
    const result = await run({ kind: 'simulate', present: weighed, whatIf, candidate: other?.files }, call)
    const { json } = await orThrowConcealed(result, other)
    call.reply.type('application/json; charset=utf-8')
    return Readable.from([json])
  })

  routes.add('POST /api/v1/replay', async ({ files, ...request }, call) => {
    const other = await admitCandidate(host.disk, request.config, files, call.caller, served.current.compiled)
    const result = await run({ kind: 'replay', present: withAdded(), request, candidate: other.files }, call)
    return orThrowConcealed(result, other)
  })

  return createPlanner(server, traffic, added, referrers)
}

/** A name of the largest service that has one. Throws an ApiError if no name is steered. */
function mainName(compiled: Generation['compiled']): Name {
  const { configuration, zones } = compiled
  const names = namesByService(zones, configuration.services.length, 1)
  for (const { index } of servicesBySize(compiled)) {
    const [text] = names[index]!.names
    const name = text === undefined ? undefined : readName(text, ROOT)
    if (name !== undefined && !('problem' in name)) return name
  }
  throw new ApiError(404, 'no name is steered yet')
}
