import { composeMessage, formatRr, Rtype, rtypeOf } from '@windrose/dns'
import { readAddress, readPrefix } from '@windrose/ip'
import fc from 'fast-check'
import { Fixture, nameOf, scope } from '../testing/fixture.ts'
import { anyClient, anyFixture, anyQuestion } from '../testing/worlds.ts'
import { type ComposedQuestion, composeQuestion, DryRun } from './dry-run.ts'

const RESOLVER = '198.51.100.53'

function questionOf(text: string, client?: string): ComposedQuestion {
  const [qname, qtype] = text.split(' ')
  return composeQuestion({
    qname: nameOf(qname!),
    qtype: rtypeOf(qtype!)!,
    resolver: readAddress(RESOLVER)!,
    ...(client === undefined ? {} : { client: readPrefix(client)!.prefix }),
  })
}

const fixture = new Fixture({
  zones: { 'example.org.': 'www A 192.0.2.1\nalias CNAME app.web\nold DNAME web\n' },
  steer: {
    'cdn.example.org.': 'cdn',
    '*.web.example.org.': 'web',
    'me.example.org.': 'whoami',
    's.example.org.': 'sticky',
  },
  services: {
    web: { pools: { fra: ['203.0.113.1 w3', '203.0.113.2'], iad: ['203.0.113.3'] }, answers: 1 },
    cdn: { pools: { fra: ['alias.example.org.', 'cdn.example.net. w3'] }, policy: 'weighted' },
    sticky: { pools: { fra: ['203.0.113.4', '203.0.113.5'] }, policy: 'consistent', answers: 1 },
  },
  clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
})

const answersTo = (text: string, client?: string): string[] =>
  new DryRun(fixture.snapshot)
    .likelyAnswers(questionOf(text, client))
    .map(({ share, response }) =>
      [share, ...response.answers.map((rr) => formatRr(rr).replace(/ \d+ IN/, ''))].join(', '),
    )

describe('likely answers', () => {
  test('likely answers are the variants of a decision with their shares', () => {
    expect(answersTo('a.web.example.org. A', '80.1.2.0/24')).toEqual([
      '0.75, a.web.example.org. A 203.0.113.1',
      '0.25, a.web.example.org. A 203.0.113.2',
    ])
  })

  test('likely answers include those of the name that a drawn CNAME leads to', () => {
    expect(answersTo('cdn.example.org. A', '80.1.2.0/24')).toEqual([
      '0.1875, cdn.example.org. CNAME alias.example.org., alias.example.org. CNAME app.web.example.org., app.web.example.org. A 203.0.113.1',
      '0.0625, cdn.example.org. CNAME alias.example.org., alias.example.org. CNAME app.web.example.org., app.web.example.org. A 203.0.113.2',
      '0.75, cdn.example.org. CNAME cdn.example.net.',
    ])
  })

  test.each(['www.example.org. A', 's.example.org. A', 'nope.example.org. A', 'example.com. A', 'me.example.org. TXT'])(
    '%s has one likely answer',
    (question) => expect(answersTo(question, '80.1.2.0/24').map((text) => text.split(',')[0])).toEqual(['1']),
  )
})

describe('the steering service', () => {
  test.each([
    ['a.web.example.org. A', 'web'],
    ['alias.example.org. AAAA', 'web'],
    ['x.old.example.org. A', 'web'],
    ['cdn.example.org. A', 'cdn'],
    ['www.example.org. A', undefined],
    ['me.example.org. A', undefined],
    ['me.example.org. TXT', undefined],
    ['a.web.example.org. MX', undefined],
    ['example.com. A', undefined],
  ])('the service that steers %s is %s', (question, service) => {
    expect(new DryRun(fixture.snapshot).steering(questionOf(question))?.service.name).toBe(service)
  })

  test("a dry run knows the client's own variant if variants are picked by client", () => {
    const dryRun = new DryRun(fixture.snapshot)
    const question = questionOf('s.example.org. A', '80.1.2.0/24')
    const { decision, variant } = dryRun.steering(question)!
    const [answer] = dryRun.likelyAnswers(question)
    expect(answer!.response.answers.map(({ rdata }) => rdata.join('.'))).toEqual([
      decision.variants[variant!]!.endpoints[0]!.label,
    ])
    expect(dryRun.steering(questionOf('a.web.example.org. A', '80.1.2.0/24'))!.variant).toBeUndefined()
  })
})

const SAMPLES = 64

test('for any configuration and question, likely answers occur as often as their shares say', async () => {
  await fc.assert(
    fc.property(
      anyFixture,
      fc.array(fc.tuple(anyQuestion, anyClient), { minLength: 2, maxLength: 4 }),
      (any, asked) => {
        const dryRun = new DryRun(any.snapshot)
        for (const [text, client] of asked) {
          const question = questionOf(text, client)
          const likely = new Map<string, number>()
          for (const { share, response } of dryRun.likelyAnswers(question)) {
            const octets = composeMessage(response).join()
            likely.set(octets, (likely.get(octets) ?? 0) + share)
          }
          expect(Math.abs([...likely.values()].reduce((sum, share) => sum + share, 0) - 1)).toBeLessThan(1e-9)
          // Chains with two draws get the same number twice here, so only single draws can be counted.
          const counted = new Map<string, number>()
          for (let i = 0; i < SAMPLES; i++) {
            any.draws.splice(0, any.draws.length, ...Array(20).fill(Math.floor(((i + 0.5) / SAMPLES) * 2 ** 32)))
            const { id: _, ...message } = any.ask(text, { ecs: client, from: RESOLVER, tcp: true })
            const octets = composeMessage({ ...message, id: 0 }).join()
            counted.set(octets, (counted.get(octets) ?? 0) + 1)
            expect(dryRun.source(question).scope).toBe(scope({ ...message, id: 0 }))
          }
          for (const octets of counted.keys()) expect(likely.has(octets)).toBe(true)
          if (question.qtype !== Rtype.A || likely.size > 8) continue
          for (const [octets, count] of counted)
            expect(Math.abs(count / SAMPLES - likely.get(octets)!)).toBeLessThan(2 / SAMPLES)
        }
      },
    ),
    { numRuns: 40 },
  )
})

test('for any configuration, questions for one name with equal keys have equal likely answers', async () => {
  await fc.assert(
    fc.property(anyFixture, anyQuestion, fc.array(anyClient, { minLength: 8, maxLength: 20 }), (any, text, clients) => {
      const dryRun = new DryRun(any.snapshot)
      const byKey = new Map<string, string>()
      for (const client of clients) {
        const question = questionOf(text, client)
        const answers = dryRun
          .likelyAnswers(question)
          .map(({ share, response }) => [share, response.rcode, ...response.answers.map(formatRr)].join(' '))
          .join('\n')
        const key = dryRun.source(question).key
        expect(byKey.get(key) ?? answers).toBe(answers)
        byKey.set(key, answers)
      }
    }),
    { numRuns: 80 },
  )
})

test('likely answers have each endpoint of a large pool, and one answer for all orders of the whole pool', () => {
  const pools = { fra: Array.from({ length: 200 }, (_, i) => `10.0.0.${i}`) }
  const { snapshot } = new Fixture({
    zones: { 'example.org.': '' },
    steer: { 'one.example.org.': 'one', 'all.example.org.': 'all' },
    services: { one: { pools, answers: 1 }, all: { pools } },
  })
  const likely = (name: string): unknown[] =>
    new DryRun(snapshot)
      .likelyAnswers(questionOf(`${name}.example.org. A`))
      .map(({ share, response }) => [share.toFixed(6), response.answers.length])
  expect(likely('one')).toEqual(Array(200).fill(['0.005000', 1]))
  expect(likely('all')).toEqual([['1.000000', 200]])
})
