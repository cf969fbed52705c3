import { Rcode } from '@windrose/dns'
import { ask, fixture, SOA, STEERED_SOA, summarize } from './testing/example-org.ts'
import { Fixture, lines, scope } from './testing/fixture.ts'

describe('CNAME chains', () => {
  test.each<[string, string[]]>([
    [
      'alias.example.org. A',
      ['NOERROR aa', 'alias.example.org. 300 IN CNAME www.example.org.', 'www.example.org. 300 IN A 192.0.2.1'],
    ],
    [
      'two.example.org. A',
      [
        'NOERROR aa',
        'two.example.org. 300 IN CNAME alias.example.org.',
        'alias.example.org. 300 IN CNAME www.example.org.',
        'www.example.org. 300 IN A 192.0.2.1',
      ],
    ],
    ['TWO.example.org. CNAME', ['NOERROR aa', 'TWO.example.org. 300 IN CNAME alias.example.org.']],
    ['out.example.org. A', ['NOERROR aa', 'out.example.org. 300 IN CNAME www.example.net.']],
    ['gone.example.org. AAAA', ['NOERROR aa', 'gone.example.org. 300 IN CNAME nope.example.org.', `! ${SOA}`]],
    ['bare.example.org. A', ['NOERROR aa', 'bare.example.org. 300 IN CNAME ent.example.org.', `! ${SOA}`]],
    [
      'cross.example.com. A',
      ['NOERROR aa', 'cross.example.com. 300 IN CNAME www.example.org.', 'www.example.org. 300 IN A 192.0.2.1'],
    ],
    [
      'to-wild.example.org. A',
      ['NOERROR aa', 'to-wild.example.org. 300 IN CNAME x.wild.example.org.', 'x.wild.example.org. 300 IN A 192.0.2.9'],
    ],
    [
      'to-sub.example.org. A',
      [
        'NOERROR aa',
        'to-sub.example.org. 300 IN CNAME host.sub.example.org.',
        '! sub.example.org. 300 IN NS ns.sub.example.org.',
        '! sub.example.org. 300 IN NS ns.side.example.org.',
        '+ ns.sub.example.org. 300 IN A 192.0.2.60',
        '+ ns.side.example.org. 300 IN A 192.0.2.61',
      ],
    ],
    [
      'loop1.example.org. A',
      [
        'NOERROR aa',
        'loop1.example.org. 300 IN CNAME loop2.example.org.',
        'loop2.example.org. 300 IN CNAME loop1.example.org.',
      ],
    ],
    ['self.example.org. A', ['NOERROR aa', 'self.example.org. 300 IN CNAME self.example.org.']],
    ['to-six.example.org. A', ['NOERROR aa', 'to-six.example.org. 300 IN CNAME six.example.org.', `! ${STEERED_SOA}`]],
  ])('%s is followed to its end', (question, expected) => expect(ask(question)).toEqual(expected))

  test('a CNAME to a name that does not exist gets the rcode of that name', () => {
    const server = new Fixture({ zones: { 'example.org.': 'gone CNAME nope\n' } })
    expect(summarize(server.ask('gone.example.org. A'))).toEqual([
      'NXDOMAIN aa',
      'gone.example.org. 300 IN CNAME nope.example.org.',
      `! ${SOA}`,
    ])
  })

  test('a CNAME to a steered name is answered for the client, with the scope of the decision', () => {
    const server = fixture()
    const response = server.ask('to-web.example.org. A', { ecs: '81.2.3.0/24' })
    expect(summarize(response)).toEqual([
      'NOERROR aa',
      'to-web.example.org. 300 IN CNAME web.example.org.',
      'web.example.org. 30 IN A 203.0.113.2',
    ])
    expect(scope(response)).toBe(8)
    expect(server.count('chains')).toBe(1)
  })

  test('an answer with several decisions has the narrowest of their scopes', () => {
    const server = new Fixture({
      zones: { 'example.org.': '' },
      steer: { 'wide.example.org.': 'wide', 'narrow.example.org.': 'narrow', 'back.example.org.': 'back' },
      services: {
        wide: { pools: { fra: ['narrow.example.org.'], iad: ['203.0.113.1'] }, clients: { '80.0.0.0/8': ['fra'] } },
        narrow: { pools: { fra: ['203.0.113.2'], iad: ['203.0.113.3'] }, clients: { '80.1.2.0/24': ['iad'] } },
        back: { pools: { fra: ['wide.example.org.'], iad: ['203.0.113.4'] }, clients: { '80.1.0.0/16': ['fra'] } },
      },
    })
    const scopeOf = (name: string, ecs: string) => scope(server.ask(`${name}.example.org. A`, { ecs }))
    expect([scopeOf('narrow', '80.1.2.0/24'), scopeOf('wide', '80.1.2.0/24'), scopeOf('back', '80.1.2.0/24')]).toEqual([
      24, 24, 24,
    ])
    // The first decision has a narrower scope than the second.
    const other = new Fixture({
      zones: { 'example.org.': '' },
      steer: { 'narrow.example.org.': 'narrow', 'wide.example.org.': 'wide' },
      services: {
        narrow: { pools: { fra: ['wide.example.org.'], iad: ['203.0.113.1'] }, clients: { '80.1.2.0/24': ['fra'] } },
        wide: { pools: { fra: ['203.0.113.2'], iad: ['203.0.113.3'] }, clients: { '80.0.0.0/8': ['iad'] } },
      },
    })
    expect(scope(other.ask('narrow.example.org. A', { ecs: '80.1.2.0/24' }))).toBe(24)
  })

  test('a CNAME chain of excessive length is cut off', () => {
    const chain = Array.from({ length: 40 }, (_, i) => `c${i} CNAME c${i + 1}`).join('\n')
    const response = new Fixture({ zones: { 'example.org.': `${chain}\nc40 A 192.0.2.1\n` } }).ask(
      'c0.example.org. A',
      {
        tcp: true,
      },
    )
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, authorities: [] })
    expect(response.answers).toHaveLength(16)
  })
})

describe('DNAME', () => {
  test.each<[string, string[]]>([
    [
      'host.old.example.org. A',
      [
        'NOERROR aa',
        'old.example.org. 300 IN DNAME new.example.org.',
        'host.old.example.org. 300 IN CNAME host.new.example.org.',
        'host.new.example.org. 300 IN A 192.0.2.10',
      ],
    ],
    [
      'X.Old.example.org. A',
      [
        'NOERROR aa',
        'Old.example.org. 300 IN DNAME new.example.org.',
        'X.Old.example.org. 300 IN CNAME X.new.example.org.',
        'X.new.example.org. 300 IN CNAME www.example.org.',
        'www.example.org. 300 IN A 192.0.2.1',
      ],
    ],
    [
      'a.b.old.example.org. A',
      [
        'NXDOMAIN aa',
        'old.example.org. 300 IN DNAME new.example.org.',
        'a.b.old.example.org. 300 IN CNAME a.b.new.example.org.',
        `! ${SOA}`,
      ],
    ],
    [
      'host.old.example.org. ANY',
      [
        'NOERROR aa',
        'old.example.org. 300 IN DNAME new.example.org.',
        'host.old.example.org. 300 IN CNAME host.new.example.org.',
      ],
    ],
  ])('a DNAME redirects %s', (question, expected) => expect(ask(question)).toEqual(expected))

  const server = new Fixture({
    zones: {
      'bar.test.': `
old      DNAME new
www.new  CNAME app.old
app.new  A     192.0.2.1
b        DNAME bar.test.
www      A     192.0.2.2
self     DNAME x.self
p        DNAME x.q
q        DNAME y.p
s1       DNAME s2
s2       DNAME s1
`,
    },
  })

  test.each<[string, string[]]>([
    // A record may be in an answer only once: RFC 2181 5.
    [
      'www.old A',
      [
        'old DNAME new',
        'www.old CNAME www.new',
        'www.new CNAME app.old',
        'app.old CNAME app.new',
        'app.new A 192.0.2.1',
      ],
    ],
    ['www.b.b A', ['b DNAME', 'www.b.b CNAME www.b', 'www.b CNAME www', 'www A 192.0.2.2']],
    // The CNAME itself is the answer here, so its target is not looked up.
    ['x.b CNAME', ['b DNAME', 'x.b CNAME x']],
    ['x.b ANY', ['b DNAME', 'x.b CNAME x']],
    // Names that would grow without limit.
    ['x.self A', ['self DNAME x.self', 'x.self CNAME x.x.self']],
    ['x.p A', ['p DNAME x.q', 'x.p CNAME x.x.q', 'q DNAME y.p', 'x.x.q CNAME x.x.y.p']],
    ['x.s1 A', ['s1 DNAME s2', 'x.s1 CNAME x.s2', 's2 DNAME s1', 'x.s2 CNAME x.s1']],
  ])('a DNAME is in the answer to %s only once, and the answer has no unnecessary records', (question, expected) => {
    const response = server.ask(question.replace(' ', '.bar.test. '))
    expect(response).toMatchObject({ rcode: Rcode.NOERROR, aa: true, authorities: [] })
    const short = lines(response.answers).map((line) =>
      line
        .replace(/ 300 IN/, '')
        .replace(/\.?bar\.test\./g, '')
        .trim(),
    )
    expect(short).toEqual(expected)
  })

  test('a DNAME that makes a name too long is answered with YXDOMAIN', () => {
    const long = `${'x'.repeat(63)}.`.repeat(3)
    const server = new Fixture({ zones: { 'o.': `d DNAME ${'t'.repeat(60)}.o.\n` } })
    const response = server.ask(`${long}${'x'.repeat(30)}.d.o. A`)
    expect(summarize(response)).toEqual(['YXDOMAIN aa', `d.o. 300 IN DNAME ${'t'.repeat(60)}.o.`])
  })
})
