import type { ServerMachine } from '../../host/server-machine.ts'
import type { Family } from '../../world/user.ts'
import type { World } from '../../world/world.ts'

/** A service with probed checks, as the judges of the alarm know it. It is steered under its own name. */
export interface WatchedService {
  readonly name: string
  /** All that may be in its answers. */
  readonly addresses: readonly string[]
  /** The check time of A5. */
  readonly checkMs: number
  /** The site whose clients are behind a fence. */
  readonly fenced?: string | undefined
  /** EA7: whether an empty answer may be on purpose. */
  readonly mayBeEmpty: (client: WatchedClient) => boolean
  /** EA8. Undefined if the server may or may not have an announcement in force. */
  readonly isAnnounced: (world: World, server: ServerMachine) => boolean | undefined
}

/** A client whose answers the judges of the alarm follow. */
export interface WatchedClient {
  readonly site: string
  readonly family: Family
}
