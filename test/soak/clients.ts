import { setTimeout as pause } from 'node:timers/promises'
import { ADDRESSES, type Lab, SERVERS } from '../manual/lab/lab.ts'
import { AMERICA, LONDON } from '../support/zone.ts'
import { ZONE } from './ageing-fleet.ts'

/** A client subnet near each site. */
export const NEAR = { fra: LONDON, iad: AMERICA } as const

export interface Question {
  /** Below the zone. */
  readonly name: string
  readonly subnet?: string
  /** The addresses that a right answer may have. With none, it is negative. */
  readonly allowed: readonly string[]
}

/** Asks both servers over UDP and TCP, from a machine whose clock does not jump. No query is repeated. */
export class Clients {
  readonly #lab: Lab
  asked = 0

  constructor(lab: Lab) {
    this.#lab = lab
  }

  /** Describes the wrong and lost answers. */
  async ask(questions: readonly Question[]): Promise<string[]> {
    const queries = questions.flatMap(({ name, subnet = LONDON, allowed }) =>
      SERVERS.flatMap((server) =>
        ['+notcp', '+tcp'].map((way) => ({
          line: `${name}.${ZONE} @${ADDRESSES[server]} +subnet=${subnet} ${way}`,
          allowed,
        })),
      ),
    )
    this.asked += queries.length
    const lines = queries.map(({ line }) => line).join(' ')
    const { output } = await this.#lab
      .on('internet')
      .shell(`dig +tries=1 +time=60 +dnssec +noall +comments +answer ${lines}`)
    const responses = output.split(';; Got answer:').slice(1)
    if (responses.length !== queries.length) return [`a query was lost: ${output.match(/.*(error|failed).*/g)}`]
    return queries.flatMap(({ line, allowed }, i) =>
      judgeAnswer(responses[i]!, allowed).map((got) => `${line} got ${got}`),
    )
  }

  /** Keeps asking until `work` has ended. */
  async askDuring(work: Promise<unknown>, questions: () => readonly Question[]): Promise<string[]> {
    const faults: string[] = []
    const isOver = work.then(() => true)
    while (!(await Promise.race([isOver, pause(500, false)]))) faults.push(...(await this.ask(questions())))
    return faults
  }

  /** Describes the answers that delv does not validate at the fleet's time. */
  async validate(names: readonly string[]): Promise<string[]> {
    const operator = this.#lab.on('operator')
    operator.write(
      'anchor',
      operator.read('ds').replace(/(\S+) IN DS (.*) (\w+)/, 'trust-anchors { $1 static-ds $2 "$3"; };'),
    )
    const faults: string[] = []
    for (const server of SERVERS) {
      for (const name of names) {
        const { output } = await operator.shell(`delv @${ADDRESSES[server]} -a anchor +root=${ZONE} ${name}.${ZONE}`)
        if (!output.includes('fully validated')) faults.push(`${name} of ${server} is not valid: ${output.trim()}`)
      }
    }
    return faults
  }
}

/** What is wrong in a response that dig has printed. */
export function judgeAnswer(printed: string, allowed: readonly string[]): string[] {
  const status = /status: (\w+)/.exec(printed)?.[1]
  const addresses = [...printed.matchAll(/\sIN\s+A\s+(\S+)/g)].map(([, address]) => address!)
  if (addresses.length > 0) return addresses.filter((address) => !allowed.includes(address))
  return allowed.length === 0 && (status === 'NXDOMAIN' || status === 'NOERROR') ? [] : [`${status} without an address`]
}
