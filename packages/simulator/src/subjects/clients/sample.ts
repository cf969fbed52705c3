import type { ServerMachine } from '../../host/server-machine.ts'
import type { Ruling } from '../../ruling.ts'
import type { World } from '../../world/world.ts'
import type { Client } from '../services/services.ts'
import { type Facts, isWell } from './truth.ts'

/** What one client gets from one server at one moment, and what that server must know by then. */
export interface Sample {
  readonly world: World
  readonly server: ServerMachine
  readonly client: Client
  readonly answer: readonly string[]
  readonly facts: Facts
  readonly breaks: (why: string) => Ruling
}

/** Gets the samples of one client and one process, without a gap. After a gap a new judge is made. */
export type SampleJudge = (sample: Sample) => void | Promise<void>

/** An address that the client may use, and that is surely well. One that is in the answer is listed, whatever its lease. */
export function findHealthy({ client, answer, facts }: Sample): string | undefined {
  return client.addresses.find(
    (one) =>
      isWell(facts(one).result) &&
      (facts(one).listing === 'listed' || (facts(one).listing === 'lapsed' && answer.includes(one))),
  )
}
