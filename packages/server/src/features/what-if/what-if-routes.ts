import type { ExplanationBody } from '@windrose/api'
import {
  type ClientQuestion,
  DatabaseReaders,
  explainQuestion,
  presentState,
  questionOf,
  type WhatIfRefusal,
} from '@windrose/what-if'
import type { FastifyInstance } from 'fastify'
import { whoAsks } from '../../control/access/limit-callers.ts'
import { addRoute } from '../../control/add-route.ts'
import { ApiError } from '../../control/api-error.ts'
import { flattenProblem, printTime } from '../../control/print-values.ts'
import type { RunningParts } from '../../running-parts.ts'
import { recallState } from '../history/recall-state.ts'
import { mainName } from '../status/main-service.ts'
import { recentQueries } from '../traffic/recent-queries.ts'
import { admitCandidate, type Candidate } from './candidate.ts'

type Parts = Pick<RunningParts, 'whatIf' | 'served' | 'fleet' | 'history' | 'traffic' | 'now'>

/** Routes for explanations, simulations and replays, which change nothing. Slow ones run in a separate thread, one at a time. */
export function addWhatIfRoutes(server: FastifyInstance, parts: Parts): void {
  const { whatIf, served, fleet, history, now } = parts
  const readers = new DatabaseReaders()
  const present = () => presentState(served.current, fleet, now())
  const withAdded = () => ({ ...present(), added: fleet.sources.current })

  addRoute(server, 'GET /api/v1/explain', async (asked, { request }) => {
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
    return orThrow(await whatIf.run({ kind: 'past', past: await recallState(parts, at), question }, who))
  }

  addRoute(server, 'POST /api/v1/simulate', async ({ files, ...asked }, reply, caller) => {
    const { compiled } = served.current
    const other = asked.config === undefined ? undefined : admitCandidate(asked.config, files, caller, compiled)
    const weighed = {
      ...(other === undefined ? present() : withAdded()),
      recent: recentQueries(parts.traffic, compiled.configuration.services),
    }
    const result = await whatIf.run(
      { kind: 'simulate', present: weighed, whatIf: asked, candidate: other?.files },
      whoAsks(reply.request),
    )
    return orThrow(result, other?.conceal)
  })
  addRoute(server, 'POST /api/v1/replay', async ({ files, ...request }, reply, caller) => {
    const other = admitCandidate(request.config, files, caller, served.current.compiled)
    const result = await whatIf.run(
      { kind: 'replay', present: withAdded(), request, candidate: other.files },
      whoAsks(reply.request),
    )
    return orThrow(result, other.conceal)
  })
}

/** Returns the result, or throws an error with the reason why there is none. */
export function orThrow<Body extends object>(
  result: Body | WhatIfRefusal | { readonly unavailable: string },
  conceal: Candidate['conceal'] = (problem) => problem,
): Body {
  if ('unavailable' in result) throw new ApiError(503, result.unavailable)
  if ('problem' in result) throw new ApiError(400, result.problem)
  if ('refusal' in result) throw new ApiError(422, result.refusal, result.problems.map(conceal).map(flattenProblem))
  return result
}
