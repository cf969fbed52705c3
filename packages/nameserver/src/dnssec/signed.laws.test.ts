import { verify } from 'node:crypto'
import {
  compareNames,
  concatNames,
  equalNames,
  formatRdata,
  formatRr,
  isWithin,
  type Message,
  type Name,
  nameKey,
  nameLength,
  parentName,
  type Rr,
  Rtype,
  readName,
  signedOctets,
} from '@windrose/dns'
import fc from 'fast-check'
import { Fixture, type KeyPair, makeKey } from '../testing/fixture.ts'
import { anyQuestion, signedFixtures } from '../testing/worlds.ts'

const key = makeKey()

test('every record is signed, and no proof denies records that the same client gets', async () => {
  await fc.assert(
    fc.property(signedFixtures(key), fc.array(anyQuestion, { minLength: 20, maxLength: 40 }), (fixture, questions) => {
      const responses = questions.map((question) => fixture.ask(question, { dnssecOk: true, tcp: true }))
      for (const response of responses) {
        expectSignatures(response, key)
        // The SOA of a steered name has at most the TTL of the decision. The proof must not outlive it.
        const soa = response.authorities.find(({ rtype }) => rtype === Rtype.SOA)
        const proofs = response.authorities.filter((record) => isNsec(record) && !provesOnlyWildcard(record, response))
        if (soa !== undefined) expect(proofs.filter(({ ttl }) => ttl > soa.ttl).map(formatRr)).toEqual([])
      }
      const records = responses.flatMap(({ answers, authorities }) => [...answers, ...authorities])
      const nsecs = [...new Map(records.filter(isNsec).map((nsec) => [formatRr(nsec), nsec])).values()]
      for (const { answers } of responses) {
        // The CNAME made from a DNAME has an owner below it, which validators accept.
        if (answers.some(({ rtype }) => rtype === Rtype.DNAME)) continue
        for (const record of answers) {
          if (record.rtype === Rtype.RRSIG || record.rtype === Rtype.NSEC) continue
          const denied = nsecs.filter((nsec) => denies(nsec, record, nsecs))
          expect({ record: formatRr(record), denied: denied.map(formatRr) }).toEqual({
            record: formatRr(record),
            denied: [],
          })
        }
      }
    }),
    { numRuns: 25 },
  )
})

test('behind a wildcard CNAME, only the denial of a steered name has the TTL of the decision', () => {
  const fixture = new Fixture({
    zones: { 'example.org.': '*.c CNAME www' },
    steer: { 'www.example.org.': 'web' },
    services: { web: { pools: { fra: ['10.0.0.1 w0 up'] }, ttl: { min: 5, max: 5 } } },
    signed: { 'example.org.': key },
  })
  const response = fixture.ask('a.c.example.org. A', { dnssecOk: true, tcp: true })
  expect(
    response.authorities.filter(isNsec).map((record) => [formatRr(record), provesOnlyWildcard(record, response)]),
  ).toEqual([
    ['*.c.example.org. 60 IN NSEC www.example.org. CNAME RRSIG NSEC', true],
    ['www.example.org. 5 IN NSEC example.org. AAAA RRSIG NSEC', false],
  ])
})

/** A CNAME from a wildcard comes with the proof that its owner does not exist (RFC 4035 section 3.1.3.3). No decision changes that. */
function provesOnlyWildcard(nsec: Rr, { answers }: Message): boolean {
  const chain = answers.filter(({ rtype }) => rtype === Rtype.CNAME)
  if (!chain.some(({ owner }) => covers(nsec, owner))) return false
  const denied = chain.at(-1).rdata
  const parent = parentName(nsec.owner)
  const isItsWildcard = equalNames(nsec.owner, concatNames(ASTERISK, parent)) && isWithin(denied, parent)
  return !equalNames(nsec.owner, denied) && !isItsWildcard
}

/** A response as text, without the records that DO adds. */
function plainOf({ rcode, aa, tc, answers, authorities, additionals }: Message): unknown {
  const isAsked = (record: Rr): boolean => record.rtype !== Rtype.RRSIG
  const isPlain = (record: Rr): boolean => isAsked(record) && !isNsec(record) && record.rtype !== Rtype.DS
  const sections = [answers.filter(isAsked), authorities.filter(isPlain), additionals.filter(isAsked)]
  // A compressed name has the case of the name that it points to, and DO changes what it can point to.
  const format = (record: Rr): string =>
    record.rtype === Rtype.TXT ? formatRr(record) : formatRr(record).toLowerCase()
  return { rcode, aa, tc, sections: sections.map((records) => records.map(format)) }
}

test('a response with DO equals the one without, but for the records of DNSSEC', async () => {
  await fc.assert(
    fc.property(signedFixtures(key), fc.array(anyQuestion, { minLength: 20, maxLength: 40 }), (fixture, questions) => {
      for (const question of questions) {
        const [plain, signed] = [false, true].map((dnssecOk) => fixture.ask(question, { dnssecOk, tcp: true }))
        expect([question, plainOf(signed)]).toEqual([question, plainOf(plain)])
      }
    }),
    { numRuns: 40 },
  )
})

describe('a signed zone with hosts and a large pool', () => {
  const pool = Array.from({ length: 45 }, (_, i) => `2001:db8::${i + 1}`)
  const text =
    'a NS ns.b\nb NS ns.a\nns.a A 192.0.2.21\nns.b A 192.0.2.22\n@ MX 1 mail\nmail A 192.0.2.25\nshop CNAME www\nOld A6 64 ::1 Net'
  const fixture = new Fixture({
    zones: { 'example.org.': text, 'example.com.': text },
    steer: { 'www.example.org.': 'web', 'www.example.com.': 'web' },
    services: { web: { pools: { fra: pool } } },
    signed: { 'example.org.': key },
  })
  const typesOf = (records) => records.map(({ rtype }) => rtype)

  test('a referral keeps the glue of a sibling zone, which has no signature', () => {
    expect(typesOf(fixture.ask('www.a.example.org. A', { dnssecOk: true }).additionals)).toEqual([Rtype.A])
  })

  test('the addresses of a host come with their signature', () => {
    const response = fixture.ask('example.org. MX', { dnssecOk: true, tcp: true })
    expect(typesOf(response.additionals)).toEqual([Rtype.A, Rtype.RRSIG])
    expectSignatures({ ...response, answers: response.additionals }, key)
  })

  test.each(['example.org.', 'example.com.'])('a pool behind a CNAME in %s is shortened, not truncated', (zone) => {
    const response = fixture.ask(`shop.${zone} AAAA`, { dnssecOk: true, payload: 1232 })
    expect(response.tc).toBe(false)
    expect(response.answers.filter(({ rtype }) => rtype === Rtype.AAAA).length).toBeGreaterThan(30)
    if (zone === 'example.org.') expectSignatures(response, key)
  })

  test('the name in an A6 record is signed in lower case', () => {
    const [record] = fixture.ask('old.example.org. A6').answers
    expect(Buffer.from(signedOctets(new Uint8Array(18), [record])).includes('\x03net')).toBe(true)
  })
})

function isNsec({ rtype }: Rr): boolean {
  return rtype === Rtype.NSEC
}

/**
 * Whether a resolver that caches NSEC records (RFC 8198) would deny a record because of this one, and others for the wildcard.
 */
function denies(nsec: Rr, { owner, rtype }: Rr, nsecs: readonly Rr[]): boolean {
  if (equalNames(nsec.owner, owner)) return !lists(nsec, rtype)
  if (!covers(nsec, owner)) return false
  let encloser = owner
  while (!isWithin(nsec.owner, encloser) && !isWithin(nextOf(nsec), encloser)) encloser = parentName(encloser)
  const wildcard = concatNames(ASTERISK, encloser)!
  return nsecs.some((other) => covers(other, wildcard) || (equalNames(other.owner, wildcard) && !lists(other, rtype)))
}

const ASTERISK: Name = readName('*.') as Name

function nextOf({ rdata }: Rr): Name {
  return rdata.slice(0, nameLength(rdata, 0))
}

function lists(nsec: Rr, rtype: number): boolean {
  const types = formatRdata(Rtype.NSEC, nsec.rdata).split(' ').slice(1)
  return types.includes(Object.entries(Rtype).find(([, number]) => number === rtype)![0])
}

/** Whether a name is between the owner and the next name. For the last NSEC the next name is the apex. */
function covers(nsec: Rr, name: Name): boolean {
  const next = nextOf(nsec)
  const apex = ['example.org.', 'example.com.']
    .map((text) => readName(text) as Name)
    .find((zone) => isWithin(name, zone))
  if (apex === undefined || !isWithin(nsec.owner, apex)) return false
  return compareNames(nsec.owner, name) < 0 && (equalNames(next, apex) || compareNames(name, next) < 0)
}

/** Each RRset of a zone has one valid signature. Delegations and the CNAMEs made from a DNAME have none. */
function expectSignatures({ answers, authorities, aa }: Message, { publicKey }: KeyPair): void {
  for (const section of [answers, authorities]) {
    const rrsets = new Map<string, Rr[]>()
    for (const record of section) {
      const covered = record.rtype === Rtype.RRSIG ? (record.rdata[0]! << 8) | record.rdata[1]! : record.rtype
      const id = `${nameKey(record.owner)} ${covered}`
      rrsets.set(id, [...(rrsets.get(id) ?? []), record])
    }
    const isMade = section.some(({ rtype }) => rtype === Rtype.DNAME)
    for (const rrset of rrsets.values()) {
      const rrsigs = rrset.filter(({ rtype }) => rtype === Rtype.RRSIG)
      const records = rrset.filter(({ rtype }) => rtype !== Rtype.RRSIG)
      const rtype = records[0]?.rtype
      if (rtype === undefined || (rtype === Rtype.NS && section === authorities)) continue
      if (rtype === Rtype.CNAME && isMade && rrsigs.length === 0) continue
      expect([records.map(formatRr), rrsigs.length, aa || section === authorities]).toEqual([
        records.map(formatRr),
        1,
        true,
      ])
      const { rdata } = rrsigs[0]!
      const head = rdata.subarray(0, 18 + nameLength(rdata, 18))
      const signed = signedOctets(
        head,
        records.map((record) => ({ ...record, owner: signedOwner(record.owner, rdata[3]!) })),
      )
      const options = { key: publicKey, dsaEncoding: 'ieee-p1363' } as const
      expect(verify('sha256', signed, options, rdata.subarray(head.length))).toBe(true)
    }
  }
}

/** The wildcard that an answer was made from has fewer labels than its owner (RFC 4035 section 5.3.2). */
function signedOwner(owner: Name, labels: number): Name {
  const suffixes: Name[] = [owner]
  while (suffixes.at(-1)![0]! > 0) suffixes.push(parentName(suffixes.at(-1)!))
  const isWhole = suffixes.length - 1 - (owner[0] === 1 && owner[1] === 0x2a ? 1 : 0) <= labels
  return isWhole ? owner : concatNames(ASTERISK, suffixes.at(-1 - labels)!)!
}
