import { packBareRevision } from '@windrose/config'
import { CLOCK } from './clock.ts'
import { runExplainArea } from './explain-area/run-explain-area.ts'
import { explainPast } from './explain-past.ts'
import { runPlan } from './plan/run-plan.ts'
import { proveServed } from './prove-served.ts'
import { runReplay } from './replay/run-replay.ts'
import { runClients } from './simulate/run-clients.ts'
import { runSimulation } from './simulate/run-simulation.ts'
import { tryChangedChecks } from './trials/try-changed-checks.ts'
import { proberOf } from './trials/try-checks.ts'
import type { ReadSource } from './trials/try-sources.ts'
import type { WhatIfResult, WhatIfTask } from './what-if-task.ts'

/** Answers one question in the calling thread. Without `readSource`, a plan reads no sources. */
export function runWhatIf(task: WhatIfTask, readSource?: ReadSource): Promise<WhatIfResult> {
  switch (task.kind) {
    case 'simulate':
      return runSimulation(task.present, task.whatIf, CLOCK, task.candidate).then((result) =>
        'services' in result ? { json: JSON.stringify(result) } : result,
      )
    case 'clients':
      return runClients(task.present, task.asked, task.counted)
    case 'plan':
      return runPlan(task.present, task.candidate, task.trial, CLOCK, undefined, readSource, task.earlier)
    case 'checks':
      return tryChangedChecks(task, proberOf(task.before, CLOCK))
    case 'prove':
      return Promise.resolve(proveServed(task))
    case 'replay':
      return runReplay(task.present, task.request, CLOCK, task.candidate)
    case 'explain':
      return runExplainArea(task.present, task.question)
    case 'past':
      return explainPast(task.past, task.question)
    case 'pack':
      return Promise.resolve(packBareRevision(task.file, task.contents))
  }
}
