import { EdnsOption, Rtype } from '@windrose/dns'
import { ask, fixture, SOA, STEERED_SOA, summarize } from './testing/example-org.ts'
import { Fixture, lines, nameOf, type QueryParts, scope } from './testing/fixture.ts'
import type { ServiceSource } from './testing/fixture-services.ts'

describe('records of the zone', () => {
  test.each<[string, string[]]>([
    ['www.example.org. A', ['NOERROR aa', 'www.example.org. 300 IN A 192.0.2.1']],
    ['example.org. TXT', ['NOERROR aa', 'example.org. 300 IN TXT "apex"']],
    ['mIxEd.cAsE.eXample.Org. A', ['NOERROR aa', 'mIxEd.cAsE.eXample.Org. 300 IN A 192.0.2.7']],
    [
      'example.org. SOA',
      ['NOERROR aa', 'example.org. 3600 IN SOA ns1.example.org. hostmaster.example.org. 1 7200 1800 1209600 60'],
    ],
    [
      'example.org. MX',
      ['NOERROR aa', 'example.org. 300 IN MX 10 mail.example.org.', '+ mail.example.org. 300 IN A 192.0.2.25'],
    ],
    [
      'example.org. NS',
      [
        'NOERROR aa',
        'example.org. 300 IN NS ns1.example.org.',
        '+ ns1.example.org. 300 IN A 192.0.2.53',
        '+ ns1.example.org. 300 IN AAAA 2001:db8::53',
      ],
    ],
    [
      '_sip._udp.example.org. SRV',
      [
        'NOERROR aa',
        '_sip._udp.example.org. 300 IN SRV 1 2 5060 www.example.org.',
        '+ www.example.org. 300 IN A 192.0.2.1',
      ],
    ],
    ['alias.example.org. CNAME', ['NOERROR aa', 'alias.example.org. 300 IN CNAME www.example.org.']],
    ['www.example.com. A', ['NOERROR aa', 'www.example.com. 300 IN A 192.0.2.101']],
    ['old.example.org. DNAME', ['NOERROR aa', 'old.example.org. 300 IN DNAME new.example.org.']],
  ])('%s is answered', (question, expected) => expect(ask(question, { tcp: true })).toEqual(expected))

  test('a client whose address may be forged gets no addresses of mail and SRV hosts, but those of name servers', () => {
    const client = { code: EdnsOption.COOKIE, data: new Uint8Array(8) }
    const cookie = fixture().ask('example.org. SOA', { options: [client] }).edns!.options
    const numberOf = (question: string, parts: QueryParts) => fixture().ask(question, parts).additionals.length
    for (const question of ['example.org. MX', '_sip._udp.example.org. SRV', 'x.wild.example.org. MX']) {
      const clients = [{}, { options: [client] }, { options: cookie }, { tcp: true }]
      expect(clients.map((parts) => numberOf(question, parts))).toEqual([0, 0, 1, 1])
    }
    expect([numberOf('example.org. NS', {}), numberOf('sub.example.org. MX', {})]).toEqual([2, 2])
  })

  test.each(['www.example.org.', 'example.org.', 'web.example.org.', 'x.app.example.org.'])(
    '%s ANY is answered with one HINFO that says why the answer is incomplete',
    (name) => expect(ask(`${name} ANY`)).toEqual(['NOERROR aa', `${name} 3600 IN HINFO "RFC8482" ""`]),
  )

  test('ANY at a CNAME is answered with the CNAME alone, as RFC 8482 4.2 requires', () =>
    expect(ask('alias.example.org. ANY')).toEqual(['NOERROR aa', 'alias.example.org. 300 IN CNAME www.example.org.']))
})

describe('negative answers', () => {
  test.each<[string, string]>([
    ['www.example.org. AAAA', 'NOERROR'],
    ['example.org. A', 'NOERROR'],
    ['ent.example.org. A', 'NOERROR'],
    ['web.example.org. TXT', 'NOERROR'],
    ['ent.example.org. ANY', 'NOERROR'],
    ['x.wild.example.org. AAAA', 'NOERROR'],
    ['x.example.org. A', 'NOERROR'],
    ['sub.example.org. DS', 'NOERROR'],
    ['old.example.org. A', 'NOERROR'],
    ['a.www.example.org. A', 'NXDOMAIN'],
    ['a.www.example.org. ANY', 'NXDOMAIN'],
    ['a.no.wild.example.org. A', 'NXDOMAIN'],
    ['a.b.c.d.ent.example.org. A', 'NXDOMAIN'],
  ])('%s gets %s and the SOA, which may be cached for its minimum TTL', (question, rcode) => {
    expect(ask(question)).toEqual([`${rcode} aa`, `! ${SOA}`])
    expect(scope(fixture().ask(question, { ecs: '80.0.0.0/24' }))).toBe(0)
  })

  test.each(['web.example.org. AAAA', 'six.example.org. A', 'none.example.org. A'])(
    '%s, for which steering has no address, may be cached for at most the TTL of the decision',
    (question) => expect(ask(question)).toEqual(['NOERROR aa', `! ${STEERED_SOA}`]),
  )

  test('a negative answer has the SOA of the zone that denies the name', () => {
    expect(ask('nope.example.com. A')).toEqual([
      'NXDOMAIN aa',
      '! example.com. 60 IN SOA ns1.example.com. hostmaster.example.com. 1 7200 1800 1209600 60',
    ])
  })

  // 119 labels of one octet before www.example.org. are 255 octets.
  test.each([1, 2, 3, 50, 119])('a name %d labels below an existing name gets NXDOMAIN', (labels) => {
    expect(ask(`${'x.'.repeat(labels)}www.example.org. MX`)).toEqual(['NXDOMAIN aa', `! ${SOA}`])
  })

  test('a name of 255 octets gets NXDOMAIN', () => {
    const label = `${'x'.repeat(63)}.`
    const qname = `${label.repeat(3)}${'x'.repeat(45)}.www.example.org.`
    expect(nameOf(qname)).toHaveLength(255)
    expect(ask(`${qname} A`)).toEqual(['NXDOMAIN aa', `! ${SOA}`])
  })
})

describe('wildcards', () => {
  test.each([
    'x.wild.example.org.',
    'X.WILD.example.org.',
    'a.b.c.wild.example.org.',
    '*.wild.example.org.',
    `${'x'.repeat(63)}.${'y'.repeat(63)}.${'z'.repeat(63)}.wild.example.org.`,
  ])('%s is answered by its wildcard, with complete names in the rdata', (name) => {
    expect(ask(`${name} A`)).toEqual(['NOERROR aa', `${name} 300 IN A 192.0.2.9`])
    // Names in the rdata may point into the question, and then have its case.
    expect(ask(`${name} MX`, { tcp: true }).map((line) => line.replace(/EXAMPLE/g, 'example'))).toEqual([
      'NOERROR aa',
      `${name} 300 IN MX 5 mail.example.org.`,
      '+ mail.example.org. 300 IN A 192.0.2.25',
    ])
  })

  test('a wildcard at the apex answers all names that nothing else covers', () => {
    expect(ask('anything.example.org. TXT')).toEqual(['NOERROR aa', 'anything.example.org. 300 IN TXT "top wildcard"'])
  })

  test('a steered wildcard answers each name with its service', () => {
    for (const name of ['a.app.example.org.', 'A.b.App.example.org.']) {
      expect(ask(`${name} A`, { ecs: '81.0.0.0/24' })).toEqual(['NOERROR aa', `${name} 30 IN A 203.0.113.2`])
    }
  })

  test('a wildcard CNAME is followed from the name that was asked', () => {
    expect(ask('x.walias.example.org. A', { from: '81.1.1.1' })).toEqual([
      'NOERROR aa',
      'x.walias.example.org. 300 IN CNAME web.example.org.',
      'web.example.org. 30 IN A 203.0.113.2',
    ])
  })

  test('a wildcard is not confused by a name of octets 255', () => {
    const server = new Fixture({
      zones: { 'example.org.': '*.w MX 1 \\255.w\n*.w MX 2 \\255\\255.w\n\\255.w A 192.0.2.1\n' },
    })
    expect(summarize(server.ask('x.w.example.org. MX', { tcp: true }))).toEqual([
      'NOERROR aa',
      'x.w.example.org. 300 IN MX 1 \\255.w.example.org.',
      'x.w.example.org. 300 IN MX 2 \\255\\255.w.example.org.',
      '+ \\255.w.example.org. 300 IN A 192.0.2.1',
    ])
  })

  test('a wildcard with more data than pointers can reach is answered completely over TCP, for short and long names', () => {
    const exchanges = Array.from({ length: 2000 }, (_, i) => `*.w MX ${i} host${i}.mail${i % 7}`).join('\n')
    const server = new Fixture({ zones: { 'example.org.': `${exchanges}\n` } })
    for (const name of ['a.w.example.org.', `${'x'.repeat(63)}.${'y'.repeat(63)}.${'z'.repeat(63)}.w.example.org.`]) {
      const response = server.ask(`${name} MX`, { tcp: true })
      expect(response.answers).toHaveLength(2000)
      expect(lines(response.answers.slice(-1))).toEqual([`${name} 300 IN MX 1999 host1999.mail4.example.org.`])
    }
  })
})

describe('delegations', () => {
  const referral = [
    'NOERROR',
    '! sub.example.org. 300 IN NS ns.sub.example.org.',
    '! sub.example.org. 300 IN NS ns.side.example.org.',
    '+ ns.sub.example.org. 300 IN A 192.0.2.60',
    '+ ns.side.example.org. 300 IN A 192.0.2.61',
  ]

  test.each([
    'sub.example.org. A',
    'sub.example.org. NS',
    'sub.example.org. ANY',
    'below.sub.example.org. A',
    'ns.sub.example.org. A',
    'a.b.c.sub.example.org. DS',
    `${'x'.repeat(63)}.${'y'.repeat(63)}.${'z'.repeat(63)}.sub.example.org. A`,
  ])('%s gets a referral without AA', (question) => expect(ask(question)).toEqual(referral))

  test('a delegation is truncated if the glue below the cut does not fit; other addresses are left out', () => {
    const names = Array.from({ length: 16 }, (_, i) => i)
    const glue = (suffix: string): Fixture =>
      new Fixture({
        zones: {
          'example.org.': names
            .map((i) => `sub NS a${i}${suffix}\na${i}${suffix} A 192.0.2.${i}\na${i}${suffix} AAAA 2001:db8::${i}`)
            .join('\n'),
        },
      })
    const required = glue('.sub').ask('x.sub.example.org. A')
    expect(required).toMatchObject({ tc: true, aa: false, authorities: [], additionals: [] })
    expect(glue('.sub').ask('x.sub.example.org. A', { payload: 1232 }).additionals).toHaveLength(32)
    const optional = glue('').ask('x.sub.example.org. A')
    expect(optional).toMatchObject({ tc: false, aa: false, additionals: [] })
    expect(optional.authorities).toHaveLength(16)
    expect(glue('').ask('x.sub.example.org. A', { payload: 1232 }).additionals).toHaveLength(32)
  })

  test('a delegation leaves out addresses that do not fit into a UDP response', () => {
    const names = Array.from({ length: 160 }, (_, i) => `ns${i % 16}.hosts AAAA 2001:db8::${i}`)
    const servers = Array.from({ length: 16 }, (_, i) => `sub NS ns${i}.hosts`)
    const server = new Fixture({ zones: { 'example.org.': [...servers, ...names].join('\n') } })
    const response = server.ask('x.sub.example.org. A', { payload: 1232 })
    expect([response.tc, response.authorities.length, response.additionals]).toEqual([false, 16, []])
  })
})

describe('steered names', () => {
  test.each<[string, QueryParts, string[]]>([
    ['web.example.org. A', { from: '80.1.1.1' }, ['NOERROR aa', 'web.example.org. 30 IN A 203.0.113.1']],
    ['WEB.example.org. A', { from: '81.1.1.1' }, ['NOERROR aa', 'WEB.example.org. 30 IN A 203.0.113.2']],
    ['six.example.org. AAAA', {}, ['NOERROR aa', 'six.example.org. 30 IN AAAA 2001:db8:1::1']],
    ['dead.example.org. A', {}, ['SERVFAIL']],
    ['none.example.org. A', {}, ['NOERROR aa', `! ${STEERED_SOA}`]],
    ['cdn.example.org. A', { from: '80.1.1.1' }, ['NOERROR aa', 'cdn.example.org. 30 IN CNAME www.cdn.example.net.']],
    [
      'cdn.example.org. A',
      { from: '81.1.1.1' },
      ['NOERROR aa', 'cdn.example.org. 30 IN CNAME www.example.org.', 'www.example.org. 300 IN A 192.0.2.1'],
    ],
    [
      'cdn.example.org. AAAA',
      { from: '81.1.1.1' },
      ['NOERROR aa', 'cdn.example.org. 30 IN CNAME www.example.org.', `! ${SOA}`],
    ],
    [
      'chain.example.org. A',
      { from: '81.1.1.1' },
      ['NOERROR aa', 'chain.example.org. 30 IN CNAME web.example.org.', 'web.example.org. 30 IN A 203.0.113.2'],
    ],
  ])('%s of a client at %j is answered by its service', (question, parts, expected) => {
    expect(ask(question, parts)).toEqual(expected)
  })

  test.each([
    ['web.example.org. A', 8],
    ['cdn.example.org. A', 8],
    ['chain.example.org. A', 8],
    ['six.example.org. AAAA', 0],
    ['dead.example.org. A', 0],
  ])('%s has scope %d, because the answer depends on that part of the client subnet', (question, expected) => {
    expect(scope(fixture().ask(question, { ecs: '81.1.1.0/24' }))).toBe(expected)
  })

  test('a steered name at the end of a chain that fails gives SERVFAIL without the chain', () => {
    const server = new Fixture({
      zones: { 'example.org.': 'a CNAME dead\n' },
      steer: { 'dead.example.org.': 'dead' },
      services: { dead: { pools: { fra: ['192.0.2.1 down'] }, policy: 'weighted', onAllDown: 'servfail' } },
    })
    expect(summarize(server.ask('a.example.org. A'))).toEqual(['SERVFAIL'])
  })

  test('a steered apex keeps its SOA, NS and MX records', () => {
    const server = new Fixture({
      zones: { 'example.org.': '@ MX 10 @\n' },
      steer: { 'example.org.': 'web' },
      services: { web: { pools: { fra: ['203.0.113.1'] }, policy: 'weighted', ttl: { max: 20, min: 5 } } },
    })
    expect(summarize(server.ask('example.org. A'))).toEqual(['NOERROR aa', 'example.org. 20 IN A 203.0.113.1'])
    expect(summarize(server.ask('example.org. MX', { tcp: true }))).toEqual([
      'NOERROR aa',
      'example.org. 300 IN MX 10 example.org.',
      '+ example.org. 20 IN A 203.0.113.1',
    ])
    expect(summarize(server.ask('example.org. NS'))).toEqual(['NOERROR aa', 'example.org. 300 IN NS ns1.example.org.'])
  })

  describe('40 addresses, of which 29 fit into 512 octets', () => {
    const addresses = Array.from({ length: 40 }, (_, i) => `203.0.113.${i}`)
    const withMany = (rest: Partial<ServiceSource>): Fixture =>
      new Fixture({
        zones: { 'example.org.': 'alias CNAME www\n' },
        steer: { 'www.example.org.': 'web' },
        services: { web: { pools: { fra: addresses, iad: ['203.0.113.99'] }, ...rest } },
        clients: { '0.0.0.0/0': ['iad'], '80.0.0.0/8': ['fra'], '198.51.100.0/24': ['fra'] },
      })

    test.each<Partial<ServiceSource>>([{ policy: 'nearest, all' }, { answers: 40 }])(
      'if a service has %j, an answer that does not fit is truncated, and complete over TCP',
      (options) => {
        const server = withMany(options)
        expect(scope(server.ask('www.example.org. A', { ecs: '80.0.0.0/24' }))).toBe(8)
        for (const name of ['www', 'alias']) {
          const response = server.ask(`${name}.example.org. A`, { ecs: '80.0.0.0/24', payload: 512 })
          expect(response).toMatchObject({ tc: true, aa: true, answers: [] })
          expect(scope(response)).toBe(0)
        }
        expect(server.ask('www.example.org. A', { payload: 1232 }).answers).toHaveLength(40)
        expect(server.ask('www.example.org. A', { tcp: true }).answers).toHaveLength(40)
      },
    )

    test.each([
      ['www', 29],
      ['alias', 28],
    ])('if the service does not ask for all addresses, %s gets as many as fit, each equally often', (name, fitting) => {
      const server = withMany({})
      const counts = new Map<string, number>()
      for (let i = 0; i < 40; i++) {
        server.draws.push((i + 0.5) * (2 ** 32 / 40))
        const { tc, answers } = server.ask(`${name}.example.org. A`)
        const sent = answers.filter(({ rtype }) => rtype === Rtype.A).map(({ rdata }) => rdata.join('.'))
        expect([tc, sent.length]).toEqual([false, fitting])
        for (const address of sent) counts.set(address, (counts.get(address) ?? 0) + 1)
      }
      expect([...counts.values()]).toEqual(Array(40).fill(fitting))
      expect(server.ask(`${name}.example.org. A`, { tcp: true }).answers.length).toBeGreaterThanOrEqual(40)
    })
  })

  describe('steered names with a CNAME', () => {
    const server = new Fixture({
      zones: { 'example.org.': 'host MX 5 host\nhost A 192.0.2.1\n' },
      steer: { 'cdn.example.org.': 'cdn', 'in.example.org.': 'in', 'mixed.example.org.': 'mixed' },
      services: {
        cdn: { pools: { fra: ['x.cdn.example.'] }, policy: 'weighted' },
        in: { pools: { fra: ['host.example.org.'] }, policy: 'weighted' },
        mixed: { pools: { fra: ['x.cdn.example.'], iad: ['203.0.113.1'] } },
      },
      clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
    })

    test.each(['A', 'AAAA', 'CNAME', 'MX', 'TXT', 'HTTPS', 'NS', 'SOA', 'DS', 'ANY'])(
      'a name with a CNAME answers %s with it, because no other data is allowed beside a CNAME',
      (type) => {
        const expected = ['NOERROR aa', 'cdn.example.org. 30 IN CNAME x.cdn.example.']
        expect(summarize(server.ask(`cdn.example.org. ${type}`))).toEqual(expected)
      },
    )

    test.each(['RRSIG', 'NSEC', 'KEY'])(
      'a name with a CNAME has no data for %s, which is allowed beside a CNAME',
      (type) => {
        expect(summarize(server.ask(`cdn.example.org. ${type}`))).toEqual(['NOERROR aa', `! ${SOA}`])
      },
    )

    test('a steered CNAME is followed to the data of its target, except for ANY and CNAME', () => {
      const cname = 'in.example.org. 30 IN CNAME host.example.org.'
      const mx = 'host.example.org. 300 IN MX 5 host.example.org.'
      const host = '+ host.example.org. 300 IN A 192.0.2.1'
      expect(summarize(server.ask('in.example.org. MX', { tcp: true }))).toEqual(['NOERROR aa', cname, mx, host])
      for (const type of ['ANY', 'CNAME']) {
        expect(summarize(server.ask(`in.example.org. ${type}`))).toEqual(['NOERROR aa', cname])
      }
    })

    test('clients that get addresses get no data for other types, with the scope of the decision', () => {
      const response = server.ask('mixed.example.org. MX', { ecs: '81.1.1.0/24' })
      expect(summarize(response)).toEqual(['NOERROR aa', `! ${STEERED_SOA}`])
      expect(scope(response)).toBe(8)
      expect(summarize(server.ask('mixed.example.org. ANY', { ecs: '81.1.1.0/24' }))).toEqual([
        'NOERROR aa',
        'mixed.example.org. 30 IN HINFO "RFC8482" ""',
      ])
      expect(lines(server.ask('mixed.example.org. MX', { ecs: '80.1.1.0/24' }).answers)).toEqual([
        'mixed.example.org. 30 IN CNAME x.cdn.example.',
      ])
    })
  })
})

describe('a zone inside a zone', () => {
  const nested = (): Fixture =>
    new Fixture({
      zones: {
        'example.org.': 'sub NS ns.sub\nns.sub A 192.0.2.60\nsub DS 1 8 9 AA\nwww A 192.0.2.1\n',
        'sub.example.org.': 'www A 192.0.2.2\n',
      },
    })

  test('a zone inside another zone answers for itself, except for its DS, which the parent answers', () => {
    expect(summarize(nested().ask('www.sub.example.org. A'))).toEqual([
      'NOERROR aa',
      'www.sub.example.org. 300 IN A 192.0.2.2',
    ])
    expect(summarize(nested().ask('sub.example.org. NS'))[0]).toBe('NOERROR aa')
    expect(summarize(nested().ask('sub.example.org. DS'))[1]).toMatch(/^sub\.example\.org\. 300 IN DS/)
    expect(summarize(nested().ask('x.sub.example.org. A'))[1]).toMatch(/^! sub\.example\.org\. 60 IN SOA/)
  })
})
