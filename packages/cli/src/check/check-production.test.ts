import { ControlClient, NotFound } from '../client/control-client.ts'
import { checkProduction } from './check-production.ts'
import { judgeDelegation, judgeRedundancy, judgeSetup, judgeState } from './production-findings.ts'

const voter = (vantage: string, state = 'voting') => ({ vantage, state })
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
  certificates: [{ file: 'ns1.crt', expires: IN_30_DAYS }],
  tokens: [{ name: 'ci', expires: IN_30_DAYS }],
  delegation: { servers: ['ns1.example. 2001:db8::53'], findings: [] },
}

function judge(changes: object) {
  const facts = { ...READY, ...changes }
  return [
    ...judgeState(facts),
    ...judgeRedundancy(facts),
    ...judgeSetup(facts, facts),
    ...judgeDelegation('example.', facts.delegation, facts),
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
  ['loss_not_survived', 'would not survive', { losses: [{ of: 'fra', missing: ['no name server'] }] }],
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
  ['own_file_invalid', 'cannot start again', { isOwnFileValid: false }],
  ['no_check', 'endpoints of web', { unchecked: ['web'] }],
  ['unsigned_entries', 'unsigned', { requiresSignatures: false }],
  ['certificate_ends', 'expires on 2026-03-30', { certificates: [{ file: 'a', expires: '2026-03-30T23:59:59Z' }] }],
  ['certificate_unreadable', 'a.crt', { certificates: [{ file: 'a.crt', expires: null }] }],
  ['token_ends', 'ci expired on', { tokens: [{ name: 'ci', expires: READY.now }] }],
  ['delegation', 'glue', { delegation: { servers: [], findings: [{ level: 'error', message: 'glue', hint: 'add' }] } }],
])('a fleet is refused with a remedy for %s: %s', (kind, text, changes) => {
  expect(judge(changes)).toEqual([
    { level: 'error', kind, message: expect.stringContaining(text), hint: expect.any(String) },
  ])
})

test('a delegation to other addresses is only a warning, because they may lead here through NAT', () => {
  expect(judge({ listen: ['10.0.0.53:53'] })).toMatchObject([{ level: 'warn', kind: 'delegation' }])
})

test('check --production refuses a file, and a server that cannot show its settings', async () => {
  await expect(checkProduction({ file: 'gslb.yaml' })).rejects.toThrow('leave out the file')
  jest
    .spyOn(ControlClient.prototype, 'send')
    .mockResolvedValueOnce({ version: '0.2.0' })
    .mockRejectedValue(new NotFound('no route'))
  await expect(checkProduction({ api: 'http://127.0.0.1:1' })).rejects.toThrow('upgrade it first')
})
