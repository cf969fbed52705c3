import type {
  AreaExplanationBody,
  ClientsRequest,
  ExplanationBody,
  ReplayBody,
  ReplayRequest,
  WhatIf,
} from '@windrose/api'
import type { FileContents, packBareRevision } from '@windrose/config'
import type { ConfigurationFiles } from '@windrose/snapshot'
import type { PresentState, WhatIfRefusal } from './compare-states.ts'
import type { ClientQuestion } from './explain.ts'
import type { AreaQuestion } from './explain-area/explain-area.ts'
import type { PastState } from './explain-past.ts'
import type { ComputedPlan } from './plan/run-plan.ts'
import type { ProofTask, proveServed } from './prove-served.ts'
import type { CountedClients } from './simulate/run-clients.ts'
import type { ChecksTask, FailingCheck } from './trials/try-changed-checks.ts'
import type { CheckTrial } from './trials/try-checks.ts'

/** A task for the what-if thread: a question about another state, or one about very many clients or large files. */
export type WhatIfTask =
  | ({ readonly kind: 'simulate'; readonly present: PresentState; readonly whatIf: WhatIf } & Candidate)
  | ClientsTask
  | {
      readonly kind: 'plan'
      readonly present: PresentState
      readonly candidate: ConfigurationFiles
      readonly trial: CheckTrial
      /** The files before the latest change. */
      readonly earlier?: ConfigurationFiles | undefined
    }
  | ChecksTask
  | ProofTask
  | ({ readonly kind: 'replay'; readonly present: PresentState; readonly request: ReplayRequest } & Candidate)
  | { readonly kind: 'explain'; readonly present: PresentState; readonly question: AreaQuestion }
  | { readonly kind: 'past'; readonly past: PastState; readonly question: ClientQuestion }
  | { readonly kind: 'pack'; readonly file: string; readonly contents: FileContents }

interface Candidate {
  /** Replaces the path in the request. */
  readonly candidate?: ConfigurationFiles | undefined
}

/** Asks where the clients of a service go now, or during a drain. */
export interface ClientsTask {
  readonly kind: 'clients'
  readonly present: PresentState
  readonly asked: ClientsRequest
  /** The clients that an earlier task counted, with the same client maps and databases. This saves most of the time. */
  readonly counted?: CountedClients['counted'] | undefined
}

interface WhatIfBodies {
  /** A `SimulationBody` as JSON. As objects, its megabytes would hold up the thread that receives them for most of a second. */
  readonly simulate: { readonly json: string }
  readonly clients: CountedClients
  readonly plan: ComputedPlan
  readonly checks: { readonly failing: readonly FailingCheck[] }
  readonly prove: ReturnType<typeof proveServed>
  readonly replay: ReplayBody
  readonly explain: AreaExplanationBody
  readonly past: ExplanationBody
  readonly pack: ReturnType<typeof packBareRevision>
}

/** The result of a task. `unavailable` is a sentence that states why there is no answer. */
export type WhatIfResult<Task extends WhatIfTask = WhatIfTask> =
  WhatIfBodies[Task['kind']] | WhatIfRefusal | { readonly unavailable: string }

/** Runs what-if tasks, usually in another thread. */
export interface WhatIfRunner {
  /**
   * Runs a task for `caller`, by default the server itself. With `signal` the task leaves the queue, or stops. A task that `isUrgent`
   * belongs to a rollback, and waits for no other kind.
   */
  run<Task extends WhatIfTask>(
    task: Task,
    caller?: string,
    signal?: AbortSignal,
    isUrgent?: boolean,
  ): Promise<WhatIfResult<Task>>
}
