import type { Timing } from '@windrose/system'
import type { ControlClient } from '../client/control-client.ts'

/** All that the steps of a deploy take from the world. The simulator has its own. */
export interface Pipeline {
  readonly client: DeployClient
  readonly user: string
  /** Aborts when the deploy is interrupted. */
  readonly signal: AbortSignal
  /** Tells people of a step. */
  readonly note: (text: string) => void
  readonly nowMs: () => number
  readonly after: Timing['after']
  /** Rejects when the deploy is interrupted. */
  readonly sleep: (ms: number) => Promise<void>
}

/** The part of the control client that a deploy uses. */
export interface DeployClient extends Pick<ControlClient, 'call' | 'forgetServer' | 'tokenEndsInMs'> {
  /** A client for each server that the command is given, the one in use first. */
  readonly split: () => readonly { readonly api: string; readonly client: DeployClient }[]
}

/** One drain of a deploy. A deploy has several only if its servers share no store. */
export interface DrainHandle {
  readonly id: string
  readonly client: DeployClient
  /** The URL of the only server that has the drain, if the command is given several. */
  readonly api?: string | undefined
}
