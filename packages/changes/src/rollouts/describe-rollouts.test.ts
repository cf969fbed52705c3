import { describeRollouts, findLost, logPhases } from './describe-rollouts.ts'
import { mergeLedgers } from './ledger.ts'
import { nextRollout } from './step-rollouts.ts'

function add(ledger, id, facts = {}) {
  const asked = { id, kind: 'apply', content: id, author: 'ann', reason: '', plan: '', first: 'ns1', at: 1000 }
  return mergeLedgers(ledger, [{ ...nextRollout(ledger, asked), ...facts }])
}

const DONE = { doneAt: 2000, agreed: ['ns1'] }
const FAULT = { by: 'ns2', why: 'no', at: 3000 }
const ONE = add([], 'a', DONE)
const time = (ms) => new Date(ms).toISOString()
const peer = (server, serving, more = {}, ledger = []) => ({
  server,
  takesPart: true,
  isLost: false,
  reported: { serving, ledger, problem: 'lacks it' },
  ...more,
})
const bodyOf = (ledger, ...peers) => describeRollouts(ledger, peers, undefined, 0)
const statesOf = ({ servers }) => servers.map(({ server, state }) => `${server} ${state}`)

test('a fleet without rollouts is settled on its own files', () => {
  const servers = [{ server: 'ns1', state: 'current' }]
  const body = {
    now: time(0),
    head: null,
    lost: [],
    settled: true,
    servers,
    rollouts: [],
  }
  expect(bodyOf([], peer('ns1', null))).toStrictEqual(body)
  expect(describeRollouts([], [], 'it is off', 0).unavailable).toBe('it is off')
})

test('only a living server that takes part can be behind, and it says why', () => {
  const others = [peer('ns1', 'a'), peer('ns2', null, { isLost: true }), peer('ns3', null, { takesPart: false })]
  expect(bodyOf(ONE, ...others).settled).toBe(true)
  const { settled, servers } = bodyOf(ONE, ...others, peer('ns4', null), peer('ns5', null, { reported: undefined }))
  expect(settled).toBe(false)
  expect(servers).toStrictEqual([
    { server: 'ns1', state: 'current' },
    { server: 'ns2', state: 'lost' },
    { server: 'ns3', state: 'not_taking_part' },
    { server: 'ns4', state: 'behind', problem: 'lacks it' },
    { server: 'ns5', state: 'behind' },
  ])
})

test.each(['aborted', 'dropped'])('a server is behind until it knows that the newest rollout is %s', (ending) => {
  const failed = add(ONE, 'b', { [ending]: FAULT })
  const peers = [failed, add(ONE, 'b'), ONE].map((ledger, i) => peer(`ns${i}`, 'a', {}, ledger))
  expect(statesOf(bodyOf(failed, ...peers))).toEqual(['ns0 current', 'ns1 behind', 'ns2 behind'])
})

test.each([
  ['a team', { team: 'shop', heads: { '': 'a', mail: 'm' } }, { platform: 'a', teams: { mail: 'm', shop: 'b' } }],
  ['a team, before any of the platform', { team: 'shop', heads: {} }, { platform: null, teams: { shop: 'b' } }],
  ['the platform', { heads: { mail: 'm' } }, { platform: 'b', teams: { mail: 'm' } }],
])('after a rollout of %s, the list has the last one of each owner', (_, facts, heads) => {
  expect(bodyOf(add(ONE, 'b', { ...DONE, ...facts })).heads).toEqual(heads)
})

test('a rollout has what its author gave, and no key for what is missing', () => {
  const given = { origin: 'laptop:a.yaml', team: 'shop', ownContent: 'own', previous: null }
  const [full, bare] = bodyOf(add(ONE, 'b', given)).rollouts
  expect(full).toMatchObject({ ...given, phase: 'first', parent: 'a' })
  expect(bare).toStrictEqual({
    ...{
      id: 'a',
      parent: null,
      generation: 1,
      kind: 'apply',
      content: 'a',
      author: 'ann',
      reason: '',
      plan: '',
      first: 'ns1',
    },
    ...{ startedAt: time(1000), endedAt: time(2000), phase: 'done', servers: [{ server: 'ns1', state: 'agrees' }] },
  })
})

test('the running rollout and the one in force show where each server stands, and older ones only who agreed', () => {
  const ledger = add(add(ONE, 'b', DONE), 'c', { agreed: ['ns1'] })
  const peers = [peer('ns1', 'c'), peer('ns2', 'c'), peer('ns3', 'b'), peer('ns4', 'c', { isLost: true })]
  expect(bodyOf(ledger, ...peers).rollouts.map(statesOf)).toEqual([
    ['ns1 agrees', 'ns2 checking', 'ns3 waiting', 'ns4 lost'],
    ['ns1 agrees', 'ns2 waiting', 'ns3 agrees', 'ns4 lost'],
    ['ns1 agrees'],
  ])
})

test.each([
  ['finds a fault', { aborted: FAULT }, 'aborted', ['ns2 refused']],
  ['is asked to end it', { aborted: { ...FAULT, isAsked: true } }, 'aborted', []],
  ['stops waiting', { dropped: FAULT }, 'aborted', []],
  ['sees another one win', { dropped: { ...FAULT, lostTo: 'a' } }, 'lost', []],
])('a rollout says who ended it if a server %s', (_, facts, phase, states) => {
  const [rollout] = bodyOf(add(ONE, 'b', facts)).rollouts
  expect(rollout).toMatchObject({ phase, endedAt: time(3000), aborted: { by: 'ns2', why: 'no' } })
  expect(statesOf(rollout)).toEqual(states)
})

const splitWith = (facts) =>
  mergeLedgers(
    add([], 'x', { ...DONE, ...facts }),
    add([], 'y', { doneAt: 9000, at: 5000, first: 'ns2', agreed: ['ns2', 'ns3'] }),
  )

test('a rollout that a split has lost names the winner, and who has dismissed it', () => {
  const { lost, rollouts } = bodyOf(splitWith({}))
  expect(lost).toEqual(['x'])
  expect(rollouts[1]).toMatchObject({ endedAt: time(5000), aborted: { by: 'ns2', why: 'rollout y of ann has won' } })
  expect(bodyOf(splitWith({ dismissedBy: 'bob' }))).toMatchObject({ lost: [], rollouts: [{}, { dismissedBy: 'bob' }] })
  expect(bodyOf(add([], 'a', { ...DONE, dismissedBy: 'bob' })).rollouts[0]).not.toHaveProperty('dismissedBy')
})

test.each([
  [{}, /^rollout x of ann was applied at ns1, .* "windrose rollback --to x"$/],
  [{ team: 'shop', reason: 'sale' }, /^rollout x of ann for team shop \(sale\) was .* rollback --team shop --to x"$/],
  [{ aborted: FAULT }, /not in force: no; apply it again$/],
])('the problem of a lost rollout with %j says what to do', (facts, pattern) => {
  expect(findLost(splitWith(facts))).toEqual([
    {
      level: 'error',
      subject: 'x',
      about: facts.team ? { team: facts.team } : { machine: '' },
      message: expect.stringMatching(pattern),
    },
  ])
})

test.each([{}, { aborted: FAULT }])(
  'a rollout with %j is not lost if its team has the same files in force',
  (facts) => {
    const lostBeside = (team, ownContent) => {
      const won = add(ONE, 'y', { ...DONE, agreed: ['ns2', 'ns3'], team, ownContent })
      const later = add(won, 'z', { ...DONE, agreed: ['ns2', 'ns3'], heads: { [team]: 'y' } })
      return findLost(mergeLedgers(add(ONE, 'x', { ...DONE, ...facts, team: 'shop', ownContent: 'same' }), later))
    }
    const found = [lostBeside('shop', 'same'), lostBeside('shop', 'other'), lostBeside('mail', 'same')]
    expect(found.map(({ length }) => length)).toEqual([0, 1, 1])
  },
)

test('each change of a phase is logged once, the older rollout first, and an end without success as a warning', () => {
  const lines = []
  const write =
    (level) =>
    ({ event, rollout, by }) =>
      lines.push([level, event, rollout, by ?? []].flat().join(' '))
  const two = add(ONE, 'b', DONE)
  const ledgers = [[], add(ONE, 'b'), add(ONE, 'b', { agreed: ['ns1'] }), two, add(two, 'c', { aborted: FAULT })]
  for (const [i, after] of ledgers.slice(1).entries())
    logPhases(ledgers[i], after, { info: write('info'), warn: write('warn') })
  logPhases(add([], 'x', DONE), splitWith({}), { info: () => undefined, warn: write('warn') })
  expect(lines).toEqual([
    'info rollout_done a',
    'info rollout_started b',
    'info rollout_passed b',
    'info rollout_done b',
    'warn rollout_aborted c ns2',
    'warn rollout_lost x ns2',
  ])
})
