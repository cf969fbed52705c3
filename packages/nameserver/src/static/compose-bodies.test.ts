import { BlockViews, openZones } from '@windrose/zone'
import { Fixture, lines } from '../testing/fixture.ts'
import { BODY_WORDS, Body, BodyHalf, bodyHalf, negativeBody } from './body-image.ts'

const numbers = (count: number): number[] => Array.from({ length: count }, (_, i) => i)

const LONG = `${'x'.repeat(63)}.${'y'.repeat(63)}.${'z'.repeat(63)}.`

describe('composed bodies', () => {
  // The names start at octets 283, 354, ... after the longest question. With 54 more, one starts at 16,383, which a pointer can
  // still reach, but not after a question that is one octet longer.
  test.each([52, 53, 54, 55])('a body is correct after every question if pointers just reach a name (%d)', (more) => {
    const servers = numbers(240).map((i) => {
      const extra = i < 9 ? Math.floor((more + i) / 9) : 0
      return `${'n'.repeat(52 + extra)}${1000 + i}.sub`
    })
    const delegation = servers.map((server, i) => `sub NS ${server}\n${server} A 10.0.0.${i}`).join('\n')
    const server = new Fixture({ zones: { 'example.org.': delegation } })
    for (const below of ['', 'a.', LONG]) {
      const response = server.ask(`${below}sub.example.org. A`, { tcp: true })
      expect(lines(response.authorities)).toEqual(
        servers.map((name) => `sub.example.org. 300 IN NS ${name}.example.org.`),
      )
      expect(lines(response.additionals)).toEqual(servers.map((name, i) => `${name}.example.org. 300 IN A 10.0.0.${i}`))
    }
  })

  test.each(['exact', '*.wild'])('a body larger than any message (at %s) is truncated, also over TCP', (owner) => {
    const texts = numbers(400).map((i) => `${owner} TXT "${String(i).padStart(200, '0')}"`)
    const server = new Fixture({ zones: { 'example.org.': `${texts.join('\n')}\nother A 192.0.2.1\n` } })
    const question = `${owner.replace('*', 'a')}.example.org. TXT`
    for (const tcp of [true, false]) {
      expect(server.ask(question, { tcp, payload: 4096 })).toMatchObject({ tc: true, aa: true, answers: [] })
    }
    expect(lines(server.ask('other.example.org. A').answers)).toEqual(['other.example.org. 300 IN A 192.0.2.1'])
  })

  test('a body that just fits over TCP is sent completely', () => {
    // 12 octets of header and 21 of question. Each record has 12 octets, a length octet and the text.
    const rest = 65535 - 12 - 21
    const texts = numbers(300).map((i) => `t TXT "${String(i).padStart(205, '0')}"`)
    const last = rest - 300 * (13 + 205) - 13
    const zone = (length: number): string => `${texts.join('\n')}\nt TXT "${'l'.repeat(length)}"\n`
    expect(
      new Fixture({ zones: { 'exam.o.': zone(last + 4) } }).ask('t.exam.o. TXT', { tcp: true }).answers,
    ).toHaveLength(301)
    expect(new Fixture({ zones: { 'exam.o.': zone(last + 9) } }).ask('t.exam.o. TXT', { tcp: true })).toMatchObject({
      tc: true,
      answers: [],
    })
  })

  test('a CNAME is the complete answer only if its target is outside our zones', () => {
    const zone =
      'in CNAME www\nwww A 192.0.2.1\nout CNAME www.example.net.\n*.w CNAME other.example.com.\nabove CNAME org.\n'
    const server = new Fixture({ zones: { 'example.org.': zone } })
    const chained = (question: string): boolean => {
      const before = server.count('chains')
      expect(server.ask(question).answers[0]!.rtype).toBe(5)
      return server.count('chains') > before
    }
    expect(chained('in.example.org. A')).toBe(true)
    expect(chained('out.example.org. A')).toBe(false)
    expect(chained('a.b.w.example.org. A')).toBe(false)
    expect(chained('above.example.org. A')).toBe(false)
    expect(chained('in.example.org. CNAME')).toBe(false)
  })
})

test('the body image is in shared memory, with two bodies in each cache line', () => {
  const { snapshot } = new Fixture({ zones: { 'example.org.': 'www A 192.0.2.1\n' } })
  const bodies = new BlockViews(snapshot.bodies).at(0)
  expect(bodies.words.buffer).toBeInstanceOf(SharedArrayBuffer)
  expect(BODY_WORDS * 4).toBe(32)
  const halves = [...Object.values(Body).flatMap((word) => [2 * word, 2 * word + 1]), ...Object.values(BodyHalf)]
  expect(halves).toEqual(numbers(2 * BODY_WORDS))
  expect(bodyHalf(bodies, negativeBody(openZones(snapshot.zones).image(0)), BodyHalf.authorities)).toBe(1)
})
