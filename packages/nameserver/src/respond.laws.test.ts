import { composeMessage, formatRr, type Message, type Rr } from '@windrose/dns'
import { containsAddress, formatAddress, maskAddress, type Prefix, readPrefix } from '@windrose/ip'
import { createLookup, Found, lookup, openZones, QnameScan, scanQname } from '@windrose/zone'
import fc from 'fast-check'
import type { Answer } from './answer.ts'
import { dataViewOf } from './exchange.ts'
import { respond } from './respond.ts'
import { negativeAnswer, rrsetAnswer } from './static/static-answer.ts'
import { composeQuery, exchangeOf, type Fixture, parse, type QueryParts, scope } from './testing/fixture.ts'
import { anyClient, anyFixture, anyPacket, anyQueryParts, anyQuestion } from './testing/worlds.ts'

describe('for any octets', () => {
  test('only packets that are too short and responses get no answer; all others get a response to their query within its size limit', async () => {
    await fc.assert(
      fc.property(
        anyFixture,
        fc.array(fc.tuple(anyPacket, fc.boolean()), { minLength: 20, maxLength: 40 }),
        (fixture, packets) => {
          for (const [packet, tcp] of packets) {
            const response = fixture.send(packet, { tcp })
            expect(sendExactly(fixture, packet, tcp)).toEqual(response)
            const isSilent = packet.length < 12 || (packet[2]! & 0x80) !== 0
            expect(response === undefined).toBe(isSilent)
            if (response === undefined) continue
            expect(response.length).toBeLessThanOrEqual(tcp ? 65535 : 4096)
            expectEcho(packet, response)
            const message = parse(response)
            expect(message).toMatchObject({ qr: true, ra: false, z: false, ad: false, cd: false })
            if (message.tc) expect([message.answers, message.authorities, message.additionals]).toEqual([[], [], []])
          }
        },
      ),
      { numRuns: 40 },
    )
  })
})

/** As TCP passes packets on: there are no octets after the message that could be read by mistake. */
function sendExactly(fixture: Fixture, packet: Uint8Array, tcp: boolean): Uint8Array | undefined {
  const exchange = exchangeOf(packet, { tcp })
  exchange.take(packet)
  const length = respond(exchange, fixture.runtime)
  return length === 0 ? undefined : exchange.out.slice(0, length)
}

/** The response has the id, opcode, RD and, if present, the question of the query. */
function expectEcho(packet: Uint8Array, response: Uint8Array): void {
  expect(response.slice(0, 2)).toEqual(packet.slice(0, 2))
  expect(response[2]! & 0x79).toBe(packet[2]! & 0x79)
  if (response[5] === 0) return
  let end = 12
  while (response[end]! > 0) end += 1 + response[end]!
  expect(response.slice(12, end + 5)).toEqual(packet.slice(12, end + 5))
}

const anyDialogue = fc.tuple(
  anyFixture,
  fc.array(fc.tuple(anyQuestion, anyQueryParts), { minLength: 10, maxLength: 30 }),
)

describe('for any zones, services, clients and questions', () => {
  test('a response written over its query is the same as one written to another buffer', async () => {
    await fc.assert(
      fc.property(anyDialogue, ([fixture, dialogue]) => {
        for (const [question, parts] of dialogue) {
          const query = composeQuery(question, parts)
          const apart = fixture.send(query, { ...parts, tcp: false })!
          const room = new Uint8Array(4096).fill(0xee)
          room.set(query)
          const exchange = exchangeOf(query, { ...parts, tcp: false })
          exchange.takeInPlace(room, dataViewOf(room), query.length)
          // Each runtime makes its own draws, and all draws are 0.
          expect(room.slice(0, respond(exchange, fixture.runtime))).toEqual(apart)
        }
      }),
      { numRuns: 60 },
    )
  })

  test('a UDP response is the same as over TCP if it fits; otherwise it lacks additional records or is truncated', async () => {
    await fc.assert(
      fc.property(anyDialogue, ([fixture, dialogue]) => {
        for (const [question, parts] of dialogue) {
          const query = composeQuery(question, parts)
          const whole = fixture.send(query, { ...parts, tcp: true })!
          const sent = fixture.send(query, { ...parts, tcp: false })!
          if (isWhoami(question)) continue
          const limit = hasEdns(parts) ? Math.max(512, parts.payload ?? 1232) : 512
          expect(sent.length).toBeLessThanOrEqual(limit)
          const lacking = parse(sent)
          const complete = parse(whole)
          // Only a client that has proved its address gets the addresses of mail and SRV hosts.
          const isShort = complete.additionals.length > 0 && complete.authorities.length === 0 && !/ NS$/.test(question)
          if (whole.length <= limit && !isShort) {
            expect(sent).toEqual(whole)
            continue
          }
          if (!lacking.tc) {
            expect(lacking.additionals.length).toBeLessThan(complete.additionals.length)
            expect(sections(lacking).slice(0, 2)).toEqual(sections(complete).slice(0, 2))
          } else expect(requiredLength(fixture, question, complete)).toBeGreaterThan(limit)
        }
      }),
      { numRuns: 40 },
    )
  })

  test('a prepared response is the same as one composed for the question', async () => {
    await fc.assert(
      fc.property(anyDialogue, ([fixture, dialogue]) => {
        for (const [question, parts] of dialogue) {
          const answer = answerByValue(fixture, composeQuery(question))
          if (answer === undefined || isWhoami(question)) continue
          const message = parse(fixture.send(composeQuery(question, parts), { ...parts, tcp: true }))
          expect(message).toMatchObject({ rcode: answer.rcode, aa: answer.authoritative, tc: false })
          // The addresses of the steered hosts of MX and SRV records are in no zone.
          const additionals = message.additionals.filter(
            (record) => !/^(a\.)?steered\.example\.org\. /i.test(formatRr(record)),
          )
          expect(sections({ ...message, additionals })).toEqual(
            [answer.answers, answer.authorities, [...answer.glue, ...answer.additionals]].map(folded),
          )
        }
      }),
      { numRuns: 60 },
    )
  })

  test('all clients inside a scope get the same answers', async () => {
    const anyNoise = fc.array(fc.nat(255), { minLength: 16, maxLength: 16 })
    const pairs = fc.array(fc.tuple(anyClient, anyNoise), { minLength: 5, maxLength: 20 })
    await fc.assert(
      fc.property(anyFixture, pairs, (fixture, pairs) => {
        const asked = pairs.map(([client]) => ({ client, ...answersOf(fixture, client) }))
        for (const [i, { client, bits, draws }] of asked.entries()) {
          const scoped = prefixOf(client, bits)
          if (bits > 0) expect(answersOf(fixture, neighbour(scoped, pairs[i]![1])).draws).toEqual(draws)
          for (const other of asked) {
            if (bits === 0 || containsAddress(scoped, prefixOf(other.client, 128).address)) {
              expect(other.draws).toEqual(draws)
            }
          }
        }
      }),
      { numRuns: 300 },
    )
  })
})

/** The client's answers for a series of draws, and the scope. */
function answersOf(fixture: Fixture, ecs: string): { bits: number; draws: string[] } {
  let bits = 0
  const draws = [0, 1, 2, 3].map((quarter) => {
    fixture.draws.splice(0, fixture.draws.length, quarter * 2 ** 30 + 12345)
    const message = fixture.ask('steered.example.org. A', { ecs, from: '192.0.2.53' })
    bits = scope(message)!
    return [message.rcode, ...message.answers.map(formatRr)].join(' ')
  })
  return { bits, draws }
}

/** The first bits of a client's address. */
function prefixOf(client: string, bits: number): Prefix {
  const { address } = readPrefix(client)!.prefix
  const length = Math.min(bits, address.length * 8)
  return { address: maskAddress(address, length), length }
}

/** A client in the prefix. */
function neighbour({ address, length }: Prefix, noise: readonly number[]): string {
  const octets = Uint8Array.from(noise.slice(0, address.length))
  const first = maskAddress(octets, length)
  return `${formatAddress(octets.map((octet, i) => octet ^ first[i]! ^ address[i]!))}/${address.length * 8}`
}

function hasEdns(parts: QueryParts): boolean {
  return parts.payload !== undefined || parts.dnssecOk !== undefined || parts.ecs !== undefined
}

/** Exclude whoami, whose answer contains the transport. */
function isWhoami(question: string): boolean {
  return /^me\./i.test(question)
}

function sections(message: Message): string[][] {
  return [message.answers, message.authorities, message.additionals].map(folded)
}

/** As text in lower case, because a compressed name takes the case of the name that it points to. */
function folded(records: readonly Rr[]): string[] {
  return records.map((record) => formatRr(record).toLowerCase())
}

/** The answer of the zones to a query without steering and CNAMEs; undefined for other queries. */
function answerByValue(fixture: Fixture, query: Uint8Array): Answer | undefined {
  const { zones } = fixture.snapshot
  const exchange = exchangeOf(query, {})
  const scan = new QnameScan()
  const found = createLookup()
  scanQname(exchange.packetView, 12, exchange.length, scan)
  const qname = query.slice(12, 12 + scan.length)
  const qtype = (query[12 + scan.length]! << 8) | query[13 + scan.length]!
  lookup(openZones(zones), scan, qtype, found)
  switch (found.kind) {
    case Found.rrset:
      return found.rrset < 0 ? undefined : rrsetAnswer(zones, found.image, found.rrset, qname)
    case Found.referral:
      return rrsetAnswer(zones, found.image, found.rrset, qname)
    case Found.nodata:
      return negativeAnswer(found.image)
    case Found.nxdomain:
      return { ...negativeAnswer(found.image), rcode: 3 }
    default:
      return undefined
  }
}

/** Octets of a complete response without the optional additional records. */
function requiredLength(fixture: Fixture, question: string, whole: Message): number {
  const glue = answerByValue(fixture, composeQuery(question))?.glue.length ?? whole.additionals.length
  return composeMessage({ ...whole, additionals: whole.additionals.slice(0, glue) }).length
}
