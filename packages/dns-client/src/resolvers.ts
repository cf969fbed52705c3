import { formatName, formatRcode, type Message, type Name, Rcode, Rtype } from '@windrose/dns'
import type { ServerQuery } from './ask-server.ts'
import type { DnsClient } from './dns-client.ts'
import { NoResponse, type ServerAddress } from './server-address.ts'

/** Thrown when no resolver has an answer. */
export class ResolverFailure extends Error {
  /** `silent`: nothing arrived in time. `unreachable`: the system reported an error. `limit`: too many records. Otherwise an rcode. */
  readonly code: string

  constructor(message: string, code: string) {
    super(message)
    this.code = code
  }
}

/** A stub resolver: asks recursive resolvers one after the other, in two rounds, until one answers. */
export class Resolvers {
  readonly #dns: DnsClient
  readonly #servers: readonly ServerAddress[]
  readonly #options: Pick<ServerQuery, 'timeoutMs' | 'signal'>

  /** `timeoutMs` is the wait for one resolver in one round. */
  constructor(dns: DnsClient, servers: readonly ServerAddress[], options: Pick<ServerQuery, 'timeoutMs' | 'signal'>) {
    this.#dns = dns
    this.#servers = servers
    this.#options = options
  }

  /** Asks the resolvers one question. NXDOMAIN is an answer. Rejects with the ResolverFailure of the resolver that got furthest. */
  async ask(qname: Name, qtype: number, client?: ServerQuery['client'], tcp = false): Promise<Message> {
    let rejected: ResolverFailure | undefined
    let silent: ResolverFailure | undefined
    let unreachable = new ResolverFailure('this machine has no resolver: name one', 'unreachable')
    const queue = [...this.#servers]
    for (const [attempt, server] of queue.entries()) {
      try {
        const question = { ...server, ...this.#options, qname, qtype, client, tcp, isRecursive: true, tries: 1 }
        const response = await askResolver(this.#dns, question)
        if (isAnswer(response)) return response
        const code = formatRcode(response.rcode === Rcode.NOERROR ? Rcode.REFUSED : response.rcode)
        rejected = new ResolverFailure(`the resolver ${server.address} cannot resolve ${formatName(qname)}`, code)
      } catch (error) {
        if (!(error instanceof NoResponse)) throw error
        if (error.cause !== undefined) unreachable = new ResolverFailure(error.message, 'unreachable')
        else {
          silent = new ResolverFailure(error.message, 'silent')
          // The packet may have been lost.
          if (attempt < this.#servers.length) queue.push(server)
        }
      }
    }
    throw rejected ?? silent ?? unreachable
  }
}

/** Asks again without what the resolver rejects: EDNS (RFC 6891 section 7), or the client subnet (RFC 7871 section 7.3). */
async function askResolver(dns: DnsClient, question: ServerQuery): Promise<Message> {
  const response = await dns.ask(question)
  if (response.rcode === Rcode.FORMERR) return dns.ask({ ...question, hasEdns: false })
  const isSubnetRefused = response.rcode === Rcode.REFUSED && question.client !== undefined
  return isSubnetRefused ? dns.ask({ ...question, client: undefined }) : response
}

/**
 * Whether a response answers the question. A server that does not recurse sends a referral, which must not be taken for "no such record"
 * (RFC 2308 section 2.2).
 */
function isAnswer({ rcode, answers, authorities }: Message): boolean {
  if (rcode !== Rcode.NOERROR) return rcode === Rcode.NXDOMAIN
  const has = (rtype: number): boolean => authorities.some((record) => record.rtype === rtype)
  return answers.length > 0 || has(Rtype.SOA) || !has(Rtype.NS)
}
