import type { ServerMachine } from '../../host/server-machine.ts'
import type { Ruling } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import type { DrawnClient } from '../services/services.ts'
import { type Facts, isWell } from './truth.ts'

/** What one client gets from one server at one moment, and what that server must know by then. */
export interface ClientSample {
  readonly world: World
  readonly server: ServerMachine
  readonly client: DrawnClient
  readonly answer: readonly string[]
  readonly facts: Facts
  readonly breaks: (why: string) => Ruling
}

/** A judge that gets the samples of one client and one process, without a gap. After a gap a new judge is made. */
export type SampleJudge = (sample: ClientSample) => void | Promise<void>

/** An address that the client may use, and that is surely well. One that is in the answer is listed, whatever its lease. */
export function findHealthy({ client, answer, facts }: ClientSample): string | undefined {
  return client.addresses.find(
    (address) =>
      isWell(facts(address).result) &&
      (facts(address).listing === 'listed' || (facts(address).listing === 'lapsed' && answer.includes(address))),
  )
}
