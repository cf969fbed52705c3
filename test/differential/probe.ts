import type { Question, UdpClient } from '../support/udp-client.ts'
import type { Family } from './health-states.ts'

export const SERVICES = ['geo', 'near', 'fail', 'nest'] as const

/** One question to a replica of a service. */
export interface Probe {
  readonly state: number
  readonly service: (typeof SERVICES)[number]
  readonly family: Family
  /** The client subnet. */
  readonly subnet: string
}

/** The parts of an answer that are compared. */
export interface Answer {
  readonly rcode: number
  /** The addresses, sorted and joined, so that equal sets are equal texts. */
  readonly addresses: string
  readonly scope: number | undefined
  readonly ttls: readonly number[]
}

export interface Compared {
  readonly probe: Probe
  readonly our: Answer
}

export function isSameAnswer(first: Answer, other: Answer): boolean {
  return first.rcode === other.rcode && first.addresses === other.addresses
}

/** Asks all questions and returns the answers in order. Throws if one is lost. */
export async function askAll(
  client: UdpClient,
  probes: readonly Probe[],
  nameOf: (probe: Probe) => string = ({ service, state }) => `${service}-${state}`,
): Promise<Answer[]> {
  const all: Answer[] = []
  for (let at = 0; at < probes.length; at += CHUNK) {
    const questions = probes.slice(at, at + CHUNK).map(
      (probe): Question => ({
        name: `${nameOf(probe)}.example.com`,
        type: probe.family === 4 ? 'A' : 'AAAA',
        subnet: probe.subnet,
      }),
    )
    for (const answer of await client.askAll(questions, WINDOW)) {
      if (answer === undefined) throw new Error('an answer is lost')
      const { rcode, addresses, scope, message } = answer
      all.push({ rcode, addresses, scope, ttls: message.answers.map(({ ttl }) => ttl) })
    }
  }
  return all
}

/** Maximum number of concurrent questions. */
const WINDOW = 64
/** Maximum number of questions whose whole messages are kept in memory. */
const CHUNK = 2000
