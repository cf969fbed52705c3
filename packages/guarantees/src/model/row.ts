import type { Configuration, Guarantee } from '@windrose/config'
import type { Endpoint, Service } from '@windrose/steering'
import type { Dependants } from '../loss/dependants.ts'
import type { Room } from '../proof/proof.ts'
import type { Breach } from '../proof/search.ts'

/** What is known about one service after the search for a breach of a guarantee. */
export interface ProofCase {
  readonly guarantee: Guarantee
  readonly configuration: Configuration
  /** Whether the proof is about a file, and not about what a server serves. */
  readonly isFile: boolean
  readonly service: Service
  /** The service with its nested services and last resorts. */
  readonly tree: readonly Service[]
  readonly endpoints: readonly Endpoint[]
  readonly breach: Breach | undefined
  /** Whether the result rests on which healthy site clients prefer. If not, it follows from the pools that they can get at all. */
  readonly restsOnOrder: boolean
  /** For `survives`: the most load that fits, if the sites have a capacity. */
  readonly room: Room | undefined
  /** For `survives`: the clients, split by fences, if a site has a capacity. */
  readonly dependants: readonly Dependants[]
  /** For `survives`: whether clients leave a site that is full, so that their order does not limit the load. */
  readonly spills: boolean
  /** For `survives`: an endpoint without a check that may stay in the answers after a loss. */
  readonly unnoticed: Endpoint | undefined
}

/** What some settings and some state mean for proofs. */
export interface ModelRow {
  /**
   * How proofs treat these settings.
   *
   * - `modelled`: the proof tries it, through `decide()`.
   * - `no effect`: it does not change which addresses a client gets.
   * - `not proven`: where it matters, `doubt` gives the reason.
   */
  readonly treatment: 'modelled' | 'no effect' | 'not proven'
  /** Keys of windrose.yaml, separated by spaces, by the key that contains them. */
  readonly keys?: Readonly<Record<string, string>>
  /** State at run time: fields of a snapshot, of its health table and of an override, and the flags of a cell. */
  readonly state?: Readonly<Partial<Record<'snapshot' | 'health' | 'override' | 'cell', string>>>
  readonly doubt?: (proof: ProofCase) => string | false
  /** Whether the counterexample and the room are in doubt, too. */
  readonly voids?: (proof: ProofCase) => boolean
  /** What must be true outside windrose for the model to be right. */
  readonly assumes?: (proof: ProofCase) => readonly (string | false)[]
}
