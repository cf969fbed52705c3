import fc from 'fast-check'
import { VERB_GROUPS } from '../verbs/groups.ts'
import { checkProduction } from './check-production.ts'
import { applyAcceptances, errorFinding, readAcceptances } from './finding.ts'
import { judgeDelegation } from './judge-delegation.ts'
import { judgeRedundancy, judgeSetup, judgeState } from './production-findings.ts'

const voter = (vantage: string, state = 'voting') => ({ vantage, state })
const listening = (...all: string[][]) => all.map((addresses, i) => ({ vantage: ['fra', 'iad', 'fra'][i], addresses }))
const delegatedTo = (...all: string[]) => ({
  findings: [],
  delegated: all.map((address, i) => ({ host: `ns${i + 1}.example.`, address })),
})
const FRA = '2001:db8::53'
const IAD = '198.51.100.53'
const OTHER = '203.0.113.53'
const IN_30_DAYS = '2026-03-31T00:00:00Z'
/** The status, the setup and the delegation of a fleet that passes. */
const READY = {
  now: '2026-03-01T00:00:00Z',
  ready: true,
  listen: ['[2001:db8::53]:53'],
  servers: [voter('fra'), voter('iad')],
  agents: [voter('sin')],
  stores: [{}, {}],
  losses: [{ of: 'fra', missing: [] }],
  problems: [],
  incidents: [],
  config: { restartNeeded: [] },
  receivers: 1,
  receiverProblems: [],
  isOwnFileValid: true,
  requiresSignatures: true,
  unchecked: [],
  unnotified: [],
  siteLosses: [],
  otherCertificates: [],
  certificates: [{ file: 'ns1.crt', expires: IN_30_DAYS }],
  tokens: [{ name: 'ci', expires: IN_30_DAYS }],
  sites: [{ name: 'fra' }],
  nameServers: listening(['2001:DB8:0::53'], [IAD]),
  delegation: delegatedTo(FRA, IAD),
}

function judge(changes: object) {
  const facts = { ...READY, ...changes }
  return [
    ...judgeState(facts),
    ...judgeRedundancy(facts, facts),
    ...judgeSetup(facts, facts),
    ...judgeDelegation('example.', facts.delegation, facts.nameServers),
  ]
}

afterEach(() => jest.restoreAllMocks())

test('a fleet that has everything gets no finding', () => {
  expect(judge({})).toEqual([])
})

test.each([
  ['few_places', '2 places', { agents: [voter('fra')] }],
  ['few_places', '2 places', { agents: [voter('sin', 'silent')] }],
  ['few_stores', 'only one store', { stores: [{}] }],
  ['few_stores', 'no store', { stores: [], requiresSignatures: false }],
  [
    'loss_not_survived',
    'would not survive',
    { siteLosses: [{ of: 'fra', cause: 'dns', text: 'no name server', isCertain: true }] },
  ],
  ['loss_not_survived', 'may not survive', { losses: [{ of: 'all stores', missing: [], unknown: 'why' }] }],
  ['not_ready', 'stopping', { ready: false, waitingFor: ['stopping'] }],
  ['clock_wrong', 'late', { problems: [{ kind: 'clock_wrong', message: 'late' }] }],
  [
    'site_down',
    'fra is down',
    { incidents: [{ site: 'fra', upAt: null, services: [{ service: 'web', moved: null }] }] },
  ],
  ['reload_failed', 'typo', { config: { restartNeeded: [], lastError: { message: 'typo' } } }],
  ['restart_needed', 'health.keys', { config: { restartNeeded: ['health.keys'] } }],
  ['no_receiver', 'pages nobody', { receivers: 0 }],
  ['receiver_unusable', 'cannot run', { receiverProblems: ['cannot run /bin/page'] }],
  [
    'receiver_unusable',
    'ns1: gone',
    { receiverProblems: ['gone'], problems: [{ kind: 'receiver_unusable', message: 'ns1: gone' }] },
  ],
  ['no_receiver', 'when shop fails', { unnotified: ['shop'] }],
  ['no_receiver', 'when a site fails', { receivers: 0, unnotified: ['shop'] }],
  ['loss_not_survived', 'loss of fra: the parent', { delegation: delegatedTo(FRA) }],
  ['loss_not_survived', 'loss of iad: the parent', { delegation: delegatedTo(IAD, OTHER) }],
  [
    'loss_not_survived',
    'loss of fra',
    { delegation: delegatedTo(FRA, OTHER), nameServers: listening([FRA], [IAD], [OTHER]) },
  ],
  [
    'loss_not_survived',
    'loss of ns1.example.',
    { delegation: delegatedTo(IAD), nameServers: listening(['0.0.0.0'], ['10.0.0.1']) },
  ],
  ['not_delegated', 'no server of this fleet', { delegation: delegatedTo(OTHER) }],
  ['own_file_invalid', 'cannot start again', { isOwnFileValid: false }],
  ['no_check', 'endpoints of web', { unchecked: ['web'] }],
  ['unsigned_entries', 'unsigned', { requiresSignatures: false }],
  ['certificate_ends', 'expires on 2026-03-30', { certificates: [{ file: 'a', expires: '2026-03-30T23:59:59Z' }] }],
  ['certificate_unreadable', 'a.crt', { certificates: [{ file: 'a.crt', expires: null }] }],
  [
    'certificate_ends',
    'of the store expired on',
    { otherCertificates: [{ title: 'of the store', expires: READY.now }] },
  ],
  ['token_ends', 'ci expired on', { tokens: [{ name: 'ci', expires: READY.now }] }],
  ['delegation', 'glue', { delegation: { servers: [], findings: [{ level: 'error', message: 'glue', hint: 'add' }] } }],
])('a fleet is refused with a remedy for %s: %s', (kind, text, changes) => {
  expect(judge(changes)).toEqual([
    {
      level: 'error',
      kind,
      id: expect.stringContaining(kind),
      message: expect.stringContaining(text),
      hint: expect.any(String),
    },
  ])
})

test('a delegation to unknown addresses is only a warning if the servers listen for a proxy', () => {
  const nameServers = listening([OTHER], [OTHER]).map((server) => ({ ...server, isProxied: true }))
  expect(judge({ delegation: delegatedTo(FRA, IAD), nameServers })).toMatchObject([
    { level: 'warn', kind: 'delegation' },
  ])
})

test('a delegation to other addresses is only a warning, because they may lead here through NAT', () => {
  for (const hidden of [['10.0.0.53'], ['0.0.0.0'], []])
    expect(judge({ nameServers: listening([FRA], hidden) })).toMatchObject([{ level: 'warn', kind: 'delegation' }])
})

test('one anycast address that servers at two sites listen on survives the loss of either', () => {
  expect(judge({ delegation: delegatedTo(OTHER), nameServers: listening([OTHER], [OTHER]) })).toEqual([])
})

describe('accepted findings', () => {
  const atFra = (...services: string[]) => ({
    losses: [{ of: 'fra', missing: services }],
    siteLosses: services.map((text) => ({ of: 'fra', cause: `unserved:${text}`, text, isCertain: true })),
  })
  const accept = (changes: object) =>
    applyAcceptances(judge(changes), readAcceptances(['loss_not_survived:fra:unserved:wiki=cost=high']))

  test('accepting one service at a single site does not accept a second one', () => {
    expect(accept(atFra('wiki'))).toMatchObject({ findings: [], accepted: [{ reason: 'cost=high' }] })
    expect(accept(atFra('shop', 'wiki')).findings).toMatchObject([{ id: 'loss_not_survived:fra:unserved:shop' }])
  })

  test('an acceptance that matches no finding is a warning', () => {
    expect(accept({}).findings).toMatchObject([{ level: 'warn', kind: 'acceptance_unused' }])
  })

  test.each([
    ['expected ID=REASON', ['no_receiver']],
    ['expected ID=REASON', ['no_receiver= ']],
    ['expected ID=REASON', ['=why']],
    ['1001 characters', [`a=${'b'.repeat(999)}`]],
    ['1001 times', Array(1001).fill('a=b')],
  ])('an invalid acceptance is refused: %s', (message, texts) => {
    expect(() => readAcceptances(texts)).toThrow(message)
  })

  test('--accept without --production is a usage error', async () => {
    const { load } = VERB_GROUPS.flatMap(({ verbs }) => verbs).find(({ name }) => name === 'check')
    await expect(load({ accept: ['a=b'] })).rejects.toThrow('--accept needs --production')
  })

  test('every finding can be accepted by its id, which is safe to paste into a shell', async () => {
    const text = fc.oneof(fc.string(), fc.string({ unit: 'binary' }))
    await fc.assert(
      fc.property(text, text, (subject, middle) => {
        const finding = errorFinding('kind', 'message', 'hint', subject)
        const reason = `a${middle}z`
        expect(finding.id).not.toMatch(/['\s]/)
        expect(applyAcceptances([finding], readAcceptances([`${finding.id}=${reason}`]))).toEqual({
          findings: [],
          accepted: [{ ...finding, reason }],
        })
      }),
    )
  })
})

test('check --production refuses a file', async () => {
  await expect(checkProduction({ file: 'gslb.yaml' })).rejects.toThrow('leave out the file')
})
