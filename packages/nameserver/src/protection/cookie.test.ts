import { EdnsOption, type Message, Rcode } from '@windrose/dns'
import { Fixture, type QueryParts } from '../testing/fixture.ts'

const hex = (text: string): Uint8Array => Uint8Array.from(Buffer.from(text, 'hex'))

function fixtureAt(seconds: number, ...secrets: string[]): Fixture {
  const fixture = new Fixture({
    zones: { 'example.org.': 'www A 192.0.2.1\n' },
    settings: { cookieSecrets: secrets.map(hex) },
  })
  fixture.runtime.protection!.setTime(seconds * 1000 + 999)
  return fixture
}

/** The cookie in the response to a query with this cookie. */
function cookieFor(fixture: Fixture, cookie: string, parts: QueryParts = {}): string | undefined {
  const response = fixture.ask('www.example.org. A', {
    ...parts,
    options: [{ code: EdnsOption.COOKIE, data: hex(cookie) }],
  })
  const data = response.edns?.options.find(({ code }) => code === EdnsOption.COOKIE)?.data
  return data && Buffer.from(data).toString('hex')
}

const FIRST = 'e5e973e5a6b2a43f48e7dc849e37bfcf'
const OLD = 'dd3bdf9344b678b185a6f5cb60fca715'
const NEW = '445536bcd2513298075a5d379663c962'

// RFC 9018 appendix A: every server behind an address must compute the same cookie.
test.each([
  [FIRST, '198.51.100.100', 1559731985, '2464c4abcf10c957', '010000005cf79f111f8130c3eee29480'],
  [FIRST, '198.51.100.100', 1559734385, '2464c4abcf10c957', '010000005cf7a871d4a564a1442aca77'],
  [FIRST, '203.0.113.203', 1559734700, 'fc93fc62807ddb86', '010000005cf7a9acf73a7810aca2381e'],
  [NEW, '2001:db8:220:1:59de:d0f4:8769:82b8', 1559741961, '22681ab97d52c298', '010000005cf7c609a6bb79d16625507a'],
])('with secret %s, %s gets at %d for %s the cookie %s', (secret, from, seconds, client, server) => {
  expect(cookieFor(fixtureAt(seconds, secret), client, { from })).toBe(client + server)
})

describe('server cookies', () => {
  const CLIENT = '2464c4abcf10c957'
  const MADE = 1559731985
  const COOKIE = `${CLIENT}010000005cf79f111f8130c3eee29480`
  const FROM = { from: '198.51.100.100' }

  test.each([
    ['a cookie is kept for half an hour', 1800, 1, true],
    ['a cookie is renewed after half an hour', 1801, 1, false],
    ['a cookie is valid for an hour', 3600, 1, false],
    ['a cookie is not valid after an hour', 3601, 0, false],
    ['a cookie may be five minutes ahead of this clock', -300, 1, true],
    ['a cookie may not be more than five minutes ahead', -301, 0, false],
  ])('%s', (_, age, proven, isKept) => {
    const fixture = fixtureAt(MADE + age, FIRST)
    expect(cookieFor(fixture, COOKIE, FROM) === COOKIE).toBe(isKept)
    expect(fixture.count('proven')).toBe(proven)
  })

  test('a cookie that was valid before is checked again: its age, its octets, the address and the secret', () => {
    const fixture = fixtureAt(MADE, FIRST)
    const isProven = (cookie: string, from: string): boolean => {
      const before = fixture.count('proven')
      cookieFor(fixture, cookie, { from })
      return fixture.count('proven') > before
    }
    const { from } = FROM
    expect([isProven(COOKIE, from), isProven(COOKIE, from)]).toEqual([true, true])
    // The hash, and so the place where a known cookie is kept, stays the same.
    const others = [0, 9, 17, 25].map(
      (at) => `${COOKIE.slice(0, at)}${COOKIE[at] === '7' ? 8 : 7}${COOKIE.slice(at + 1)}`,
    )
    expect(others.map((other) => isProven(other, from))).toEqual([false, false, false, false])
    expect([isProven(COOKIE, '198.51.100.101'), isProven(COOKIE, 'c633:6464::')]).toEqual([false, false])
    fixture.runtime.protection!.setTime((MADE + 3601) * 1000)
    expect(isProven(COOKIE, from)).toBe(false)
    fixture.runtime.protection!.setTime(MADE * 1000)
    const { settings } = fixture.snapshot
    fixture.runtime.take({ ...fixture.snapshot, settings: { ...settings, cookieSecrets: [hex(NEW)] } })
    expect(isProven(COOKIE, from)).toBe(false)
  })

  test('a cookie made with the second secret is valid, and is replaced by one made with the first', () => {
    const fixture = fixtureAt(MADE, NEW, FIRST)
    expect(cookieFor(fixture, COOKIE, FROM)).toBe(cookieFor(fixtureAt(MADE, NEW), CLIENT, FROM))
    expect(fixture.count('proven')).toBe(1)
    expect(cookieFor(fixtureAt(MADE, NEW, OLD), COOKIE, FROM)).not.toBe(COOKIE)
  })

  test.each([
    ['from another address', COOKIE, '198.51.100.101'],
    ['for another client cookie', `3${COOKIE.slice(1)}`, '198.51.100.100'],
    ['with another last octet', `${COOKIE.slice(0, -1)}1`, '198.51.100.100'],
    ['of another version', COOKIE.replace('01000000', '02000000'), '198.51.100.100'],
    ['with 8 octets more', `${COOKIE}0000000000000000`, '198.51.100.100'],
  ])('a cookie is not valid %s', (_, cookie, from) => {
    const fixture = fixtureAt(MADE, FIRST)
    expect(cookieFor(fixture, cookie, { from })).toHaveLength(COOKIE.length)
    expect(fixture.count('proven')).toBe(0)
  })
})

test.each([0, 7, 9, 15, 41])('a cookie of %d octets is FORMERR', (octets) => {
  const options = [{ code: EdnsOption.COOKIE, data: new Uint8Array(octets) }]
  expect(fixtureAt(0).ask('www.example.org. A', { options }).rcode).toBe(Rcode.FORMERR)
})

test('a query without a question is answered if it has a cookie, and otherwise gets FORMERR', () => {
  const ask = (data: string): Message =>
    fixtureAt(1559731985, FIRST).ask('. A', {
      from: '198.51.100.100',
      options: data === '' ? [] : [{ code: EdnsOption.COOKIE, data: hex(data) }],
      payload: 1232,
      message: { questions: [] },
    })
  const { rcode, questions, edns } = ask('2464c4abcf10c957')
  expect([rcode, questions, edns?.options[0]?.data.length]).toEqual([Rcode.NOERROR, [], 24])
  expect(ask('').rcode).toBe(Rcode.FORMERR)
  expect(ask(Buffer.from(edns.options[0].data).toString('hex')).rcode).toBe(Rcode.NOERROR)
  expect(ask(`2464c4abcf10c957${'01'.repeat(16)}`).rcode).toBe(Rcode.BADCOOKIE)
})
