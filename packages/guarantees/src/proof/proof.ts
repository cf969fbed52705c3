import type { Guarantee } from '@windrose/config'
import type { Problem } from '@windrose/text'

/** What was found out about one guarantee. Plain data. */
export interface GuaranteeProof extends Pick<Guarantee, 'name' | 'text' | 'at'> {
  readonly result: 'proven' | 'broken' | 'unproven'
  /** The counterexample in words, or what was not proven. */
  readonly message?: string
  readonly hint?: string
  /** A state and a client that show the breach. Left out if the guarantee is broken by a load. */
  readonly counterexample?: Counterexample
  readonly assumes: readonly string[]
  /** For `survives`: the room of each service whose sites have a capacity. */
  readonly rooms: readonly Room[]
}

/** A state and a client with which anybody can see that a guarantee is broken. Sites are names. */
export interface Counterexample {
  readonly service: string
  /** The prefix of the client. */
  readonly client: string
  readonly family: 'ipv4' | 'ipv6'
  readonly down: readonly string[]
  readonly full: readonly string[]
  /** Where the client goes; null if it gets no healthy address. */
  readonly site: string | null
}

/** The most load that a service holds after its worst loss. */
export interface Room {
  readonly service: string
  /** All sites of the service. */
  readonly sites: readonly string[]
  readonly load: number
  /** The worst loss in words: `when fra is down`. */
  readonly when: string
  /** Whether it depends on how the load is distributed over the clients. */
  readonly isWeighed: boolean
  /** Whether clients leave a site that is full. */
  readonly spills: boolean
  /** What it holds for certain, if that may be less. */
  readonly sure?: Pick<Room, 'load' | 'when'> | undefined
}

/** Returns the proof, marked as broken if a service has less room than its load. */
export function underLoad(proof: GuaranteeProof, loadOf: (room: Room) => number): GuaranteeProof {
  const tight = proof.rooms.find((room) => isTooSmall(room, loadOf(room)))
  if (tight === undefined || proof.result === 'broken') return proof
  const { service, load, when, isWeighed } = tight
  const estimate = isWeighed ? ' (an estimate: load is spread like IPv4 addresses)' : ''
  const message = `${service} has room for a load of only ${Math.round(load)} ${when}, but must carry ${Math.round(loadOf(tight))}${estimate}`
  return { ...proof, result: 'broken', message, hint: 'add capacity or a site' }
}

/** Whether a service cannot carry this load after its worst loss. */
export function isTooSmall(room: Room, load: number): boolean {
  return load > room.load * (1 + ROUNDING)
}

const ROUNDING = 1e-9

/** An error for each broken guarantee and a warning for each unproven one, at its line. */
export function proofProblems(proofs: readonly GuaranteeProof[]): Problem[] {
  return proofs.flatMap(({ name, at, result, message, hint }): Problem[] => {
    if (result === 'proven') return []
    const rest = { ...at, ...(hint === undefined ? {} : { hint }) }
    if (result === 'broken') return [{ severity: 'error', message: `${name}: ${message}`, ...rest }]
    return [{ severity: 'warning', message: `${name}: not proven: ${message}`, ...rest }]
  })
}
