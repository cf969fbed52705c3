import { checkTsig, sendZone } from '@windrose/answering'
import { formatName, formatRcode, formatRtype, Opcode, parseMessage, Rclass, Rtype, readName } from '@windrose/dns'
import { formatAddress } from '@windrose/ip'
import { ambientFrom, createGains, Exchange, Runtime, respond } from '@windrose/nameserver'
import type { ServerFixture } from '@windrose/server/testing/server'
import { composeUpdate } from './update-messages.ts'

const ZONE = 'gslb.example.com.'
const SOURCE = Uint8Array.of(127, 0, 0, 1)

/** What the holder of a key file does with a server without sockets. Without a key, it is anybody. */
export function updateClient(server: ServerFixture, key?: string) {
  const now = server.host.clock.wallMs
  const query = (name: string, type: string, timeMs = now()) => {
    const questions = [{ qname: readName(name, readName(ZONE)), qtype: Rtype[type], qclass: Rclass.IN }]
    return composeUpdate([], { key, timeMs, message: { opcode: Opcode.QUERY, questions } })
  }
  const client = {
    /** The rcode, and the text of the extended error. */
    async send(lines: readonly string[], options = {}): Promise<string> {
      const { packet } = composeUpdate(lines, { key, timeMs: now(), ...options })
      const response = parseMessage(await server.updates.answer({ packet, source: SOURCE, isTcp: true }))
      const data = response.edns?.options[0]?.data
      return formatRcode(response.rcode) + (data === undefined ? '' : ` ${Buffer.from(data.subarray(2))}`)
    },
    /** Asks `www A` as a thread gets it. */
    ask(question: string, { tcp = false, unheard, timeMs } = {}) {
      const [name, type] = question.split(' ')
      const { packet } = query(name, type, timeMs)
      const protection = { gains: createGains(0), cookieSecret: new Uint8Array(16) }
      const runtime = new Runtime(
        { ...ambientFrom(() => 0), protection, checkTsig },
        { ...server.served.current.snapshot, unheard },
      )
      runtime.protection.setTime(now())
      const exchange = Object.assign(new Exchange(packet, new Uint8Array(65_535)), { length: packet.length, tcp })
      return parseMessage(exchange.out.slice(0, respond(exchange, runtime)))
    },
    read: (question: string): string[] =>
      client.ask(question).answers.map(({ ttl, rdata }) => `${ttl} ${formatAddress(rdata)}`),
    /** The records as `www A 60 192.0.2.1` or `@ SOA`, by message; undefined if refused. Throws for a wrong signature. */
    transfer({
      zone = '@',
      type = 'AXFR',
      unheard,
      timeMs,
      onTransfer = () => undefined,
    } = {}): string[][] | undefined {
      const { packet, session } = query(zone, type, timeMs)
      const snapshot = { ...server.served.current.snapshot, unheard }
      const { copies, settings } = snapshot
      const options = { copies, keys: settings.tsigKeys, snapshot, sign: () => new Uint8Array(64), now, onTransfer }
      const messages = sendZone(packet, { source: SOURCE, family: 4 }, options)
      if (messages === undefined) return undefined
      return [...messages].map((octets) => {
        const wrong = session?.check(octets)
        if (wrong !== undefined) throw new Error(wrong)
        return parseMessage(octets).answers.map(formatRecord)
      })
    },
  }
  return client
}

function formatRecord({ owner, rtype, ttl, rdata }): string {
  const name = formatName(owner).replace(`.${ZONE}`, '').replace(ZONE, '@')
  const data = rtype === Rtype.A || rtype === Rtype.AAAA ? ` ${ttl} ${formatAddress(rdata)}` : ''
  return `${name} ${formatRtype(rtype)}${data}`
}
