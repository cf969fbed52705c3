import { withSurroundings } from '@windrose/terminal'
import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { NotConnected, ResponseLost, responseFailure } from '../client/request-failures.ts'
import { undrain } from './clear-verbs.ts'
import { setOverride } from './override-verbs.ts'

const TIME = '2026-03-01T12:00:00.000Z'
const STEPS = {
  'POST /api/v1/overrides': 'set',
  'GET /api/v1/overrides': 'list',
  'GET /api/v1/drains/{id}': 'look',
  'POST /api/v1/deploys/{id}/survey': 'survey',
  'GET /api/v1/status': 'status',
  'DELETE /api/v1/overrides/{target}': 'clear',
}

/**
 * Runs a verb with `--wait`. With several `names`, the servers share no store. `differ` gets each request as `SERVER STEP` with its
 * second, and may throw, or return fields of the response.
 */
async function play(verb, names, differ = () => ({}), options = {}) {
  const clock = new TestClock()
  const changes = []
  const lines = []
  const beganAt = clock.monotonicMs()
  const nowMs = () => clock.monotonicMs() - beganAt
  const clientOf = (name) => ({
    call: async (key) => {
      const step = STEPS[key]
      const fields = differ(`${name} ${step}`, nowMs() / 1000)
      if (step === 'set' || step === 'clear') changes.push(`${name} ${step}`)
      const times = { createdAt: TIME, startsAt: TIME, expiresAt: null }
      const override = { id: `id-${name}`, action: 'drain', target: 'site:fra', ...times, share: options.share && 0.25 }
      return {
        ...{
          override,
          overrides: [override],
          cleared: [override],
          planned: [],
          unconfirmed: [],
          warnings: [],
          staying: [],
        },
        ...{ isAlone: names.length > 1, isInForce: true, ttlSeconds: 30, retreats: 0 },
        affected: { endpoints: [], services: [] },
        servers: step === 'survey' ? [] : { have: [name], missing: [] },
        ...fields,
        ...(step === 'status' && { servers: [{ vantage: 'fra', name }] }),
      }
    },
    forgetServer() {},
    split: () => names.map((api) => ({ api, client: clientOf(api) })),
  })
  const sleep = (ms) => new Promise((resolve) => clock.after(ms, resolve))
  const pipeline = {
    client: clientOf(names[0]),
    note: (text) => lines.push(text),
    nowMs,
    sleep,
  }
  const [given, captured] = capture()
  const input = { target: 'fra', action: 'drain', reason: 'why', wait: true, ...options }
  let seconds = 0
  const ending = withSurroundings(given, () => verb(input, pipeline))
    .then(
      () => 'done',
      ({ message }) => message,
    )
    .finally(() => {
      seconds = nowMs() / 1000
    })
  for (let i = 0; i < 150; i++) await new Promise(setImmediate).then(() => clock.advance(1000))
  const end = await ending
  return { end, seconds, changes: changes.join(', '), notes: lines.join('\n'), stdout: captured.stdout }
}

/** The server ns2 of the same fleet lacks the change between two seconds. */
const lacking =
  (from, until, running = []) =>
  (_, seconds) =>
    seconds >= from &&
    seconds < until && {
      servers: { have: ['a'], missing: ['ns2'] },
      unconfirmed: [{ id: 'id-a', missing: ['ns2'], running }],
    }
/** The servers a and b of one fleet have lost their store. */
const withoutStore =
  (differ = () => {}) =>
  (request) => {
    differ(request)
    const [own, other] = request.startsWith('a') ? ['fra/a', 'fra/b'] : ['fra/b', 'fra/a']
    const unconfirmed = [{ id: `id-${request[0]}`, missing: [other], running: [other] }]
    return { isAlone: undefined, servers: { have: [own], missing: [other] }, unconfirmed }
  }
const throwing = (pattern, error) => (request) => {
  if (pattern.test(request)) throw error
}
const surveying = (state) => (request) =>
  request.endsWith('survey') ? { servers: [{ name: 'ns3', state }] } : { outsideServers: ['ns3'] }
const GONE = new NotConnected('no server')

test.each([
  ['all servers have it', ['a'], undefined, /^done/],
  ['a server never gets it', ['a'], lacking(0, 999), /^do not shut site:fra down: .* not reached ns2/],
  ['a server gets it late', ['a'], lacking(0, 15), /^done/],
  ['a server without it returns', ['a'], lacking(10, 999), /^do not shut .* not reached ns2/],
  ['it ends meanwhile', ['a'], (_, seconds) => ({ isInForce: seconds < 9 }), /^do not shut .* has expired/],
  ['a server is dead', ['a'], () => ({ lostServers: ['ns2'] }), /^done.*not waiting for ns2/s],
  ['there is a secondary', ['a'], surveying('secondary'), /^done.*ns3 still hands out/s],
  ['no store connects the servers', ['a', 'b'], undefined, /^done/],
  ['a server is not given', ['a', 'b'], surveying('handing_out'), /^do not shut .* answers of ns3/],
  [
    'a given server is gone',
    ['a', 'b'],
    throwing(/^b/, GONE),
    /^do not shut .* not reached b.*nothing was changed at b/s,
  ],
  ['a given server refuses', ['a', 'b'], throwing(/^b/, responseFailure(403, 'no')), /^do not shut .* not reached b/],
  ['a response is lost', ['a', 'b'], throwing(/^b/, new ResponseLost('cut')), /^do not shut .*is unknown at b/s],
])('drain --wait succeeds only if every server that answers has the drain: %s', async (_, names, differ, text) => {
  const { end, notes, stdout } = await play(setOverride, names, differ)
  expect(`${end}\n${notes}`).toMatch(text)
  expect(stdout.includes('cached answers have expired')).toBe(end === 'done')
})

test('the wait for cached answers begins when the last server has the drain, and includes the linger', async () => {
  const { seconds } = await play(setOverride, ['a'])
  expect((await play(setOverride, ['a'], lacking(0, 15))).seconds).toBe(seconds + 15)
  expect((await play(setOverride, ['a'], () => ({ lingerSeconds: 40 }))).seconds).toBe(seconds + 40)
})

const staying = (from, outage) => (_, seconds) => ({
  override: {
    id: 'id-a',
    action: 'drain',
    target: 'site:fra',
    createdAt: TIME,
    startsAt: TIME,
    expiresAt: null,
    outage,
  },
  staying: seconds >= from ? [{ service: 'web', message: 'web cannot leave' }] : [],
})

test.each([
  [0, undefined],
  [9, undefined],
  [0, ['tax']],
])(
  'drain --wait fails and keeps the drain if clients stay from second %d, with the outage %j',
  async (from, outage) => {
    const { end, changes, stdout } = await play(setOverride, ['a'], staying(from, outage))
    expect([end, changes]).toEqual(['do not shut site:fra down: web cannot leave. The drain stays in force', 'a set'])
    expect(stdout).not.toContain('have expired')
  },
)

test('drain --wait excuses the clients of an announced outage, and names them once', async () => {
  const { end, notes } = await play(setOverride, ['a'], staying(0, ['web']))
  expect([end, notes.match(/excused by --outage: web cannot leave/g).length]).toEqual(['done', 1])
})

const REFUSED = responseFailure(403, 'no')

describe.each([setOverride, undrain])('%p without --wait', (verb) => {
  test.each([
    ['a running server lacks it', ['a'], lacking(0, 999, ['ns2']), /has reached a, but not the running ns2/],
    ['a running server gets it late', ['a'], lacking(0, 9, ['ns2']), /^done/],
    ['a silent server lacks it', ['a'], lacking(0, 999), /^done/],
    ['a server has just died', ['a'], (_, second) => lacking(0, 999, second < 9 ? ['ns2'] : [])(_, second), /^done/],
    ['a given server is gone', ['a', 'b'], throwing(/^b/, GONE), /^done/],
    ['a given server hangs', ['a', 'b'], throwing(/^b/, new ResponseLost('cut')), /^done/],
    ['a given server refuses', ['a', 'b', 'c'], throwing(/^b/, REFUSED), /has reached a, c, but not the running b/],
    ['the first server refuses', ['a', 'b'], throwing(/^a/, REFUSED), /has reached b, but not the running a/],
    ['all servers refuse', ['a', 'b'], throwing(/./, REFUSED), /^no$/],
    ['the store is lost', ['a', 'b'], withoutStore(), /^done/],
    ['the store and an API are lost', ['a', 'b'], withoutStore(throwing(/^b/, GONE)), /not the running fra\/b/],
    ['the store is lost, and one server is given', ['a'], withoutStore(), /not the running fra\/b/],
  ])('fails only if a server that is known to run lacks the change: %s', async (_, names, differ, text) => {
    expect((await play(verb, names, differ, { wait: false })).end).toMatch(text)
  })

  test('sends the change to no second server if a slow store brings it there', async () => {
    const differ = (request, seconds) => ({ isAlone: undefined, ...lacking(0, 2)(request, seconds) })
    const { changes, stdout } = await play(verb, ['a', 'b'], differ, { wait: false })
    expect([changes, stdout]).toEqual([expect.stringMatching(/^a \w+$/), expect.stringContaining('at a, ns2\n')])
  })

  test('goes on to the other servers if the first one dies after it has taken the change', async () => {
    const differ = (request, seconds) => {
      if (request.startsWith('a') && seconds > 0) throw GONE
      return { ...withoutStore()(request), unconfirmed: [] }
    }
    const { end, changes, notes, stdout } = await play(verb, ['a', 'b'], differ, { wait: false })
    expect([end, changes]).toEqual(['done', expect.stringMatching(/^a \w+, b \w+$/)])
    expect(notes).toContain('a has taken the change, and then failed')
    expect(stdout).toMatch(verb === undrain ? /cleared at fra\/b, fra\/a/ : /undo with: .* id-a --api a/)
  })

  test('says where the change is in force if its only server dies after it', async () => {
    const differ = (request, seconds) => {
      if (seconds > 0) throw GONE
      return lacking(0, 999)(request, seconds)
    }
    expect((await play(verb, ['a'], differ, { wait: false })).end).toMatch(/is in force at a; no server$/)
  })

  test('asks for an upgrade only if it needs to know whether a server runs', async () => {
    const earlier = (until) => (request, seconds) =>
      seconds < until && { ...lacking(0, until)(request, seconds), unconfirmed: [{ id: 'id-a', missing: ['ns2'] }] }
    expect((await play(verb, ['a'], earlier(1), { wait: false })).end).toBe('done')
    expect((await play(verb, ['a'], earlier(999), { wait: false })).end).toMatch(
      /is in force at a; .* ns2 .*: upgrade that server$/,
    )
  })
})

test('while the store is lost, drain --wait succeeds if each server has taken a drain of its own', async () => {
  const { end, stdout } = await play(setOverride, ['a', 'b'], withoutStore())
  expect([end, stdout]).toEqual(['done', expect.stringMatching(/at fra\/a, fra\/b\n.*id-a --api a\n.*id-b --api b/s)])
})

test.each(['a', 'b'])(
  'while the store is lost, undrain succeeds if the server %s has no drain to end',
  async (name) => {
    const differ = withoutStore(throwing(new RegExp(`^${name} clear`), responseFailure(404)))
    expect((await play(undrain, ['a', 'b'], differ, { wait: false })).end).toBe('done')
  },
)

test('a drain prints what it has replaced at any server', async () => {
  const replaced = [{ id: 'old', action: 'drain', target: 'site:fra', author: 'ann', reason: 'earlier' }]
  const { stdout } = await play(setOverride, ['a', 'b'], (request) => request === 'b set' && { replaced })
  expect(stdout).toContain('replaced: drain site:fra (ann: earlier)')
})

test('an invalid drain is sent to no second server', async () => {
  const { end, changes } = await play(setOverride, ['a', 'b'], throwing(/^a/, responseFailure(400, 'no such site')))
  expect([end, changes]).toEqual(['no such site', ''])
})

test.each([
  ['handing_out', /^site:fra is drained only at a: it is still in the answers of ns3/],
  ['secondary', /^done/],
  ['silent', /^done/],
])('without a store, a plain drain asks the other name servers, of which one is %s', async (state, text) => {
  const differ = (request) => ({ isAlone: true, ...surveying(state)(request) })
  expect((await play(setOverride, ['a'], differ, { wait: false })).end).toMatch(text)
})

test('drain --wait warns at once if the drain is too short for its wait', async () => {
  const override = { id: 'a', action: 'drain', createdAt: TIME, startsAt: TIME, expiresAt: '2026-03-01T12:00:20.000Z' }
  expect((await play(setOverride, ['a'], () => ({ override }))).notes).toMatch(/^warning: the drain ends during/)
})

test('a partial drain with --wait fails too if a server lacks it', async () => {
  const ends = [['a'], lacking(0, 5), ['a'], lacking(0, 999), ['a', 'b'], throwing(/^b/, GONE)]
  for (const [i, text] of ['done', 'not reached ns2', 'not reached b'].entries())
    expect((await play(setOverride, ends[2 * i], ends[2 * i + 1], { share: '25%' })).end).toContain(text)
})

test('a partial drain with --wait fails if it ends during the wait', async () => {
  const { end } = await play(setOverride, ['a'], (_, seconds) => seconds > 10 && { overrides: [] }, { share: '25%' })
  expect(end).toBe('the drain of site:fra has expired, or somebody has ended it')
})

test('without a store, a drain and an undrain go to each given server, also without --wait', async () => {
  const { changes, stdout } = await play(setOverride, ['a', 'b'], undefined, { wait: false })
  expect([changes, stdout]).toEqual(['a set, b set', expect.stringMatching(/in force at a, b\n.*id-b --api b\n$/s)])
  expect((await play(undrain, ['a', 'b'], undefined, { wait: false })).changes).toBe('a clear, b clear')
})

test.each([setOverride, undrain])('%p names the name servers that it cannot reach', async (verb) => {
  const differ = () => ({ isAlone: true, outsideServers: ['ns2'] })
  expect((await play(verb, ['a'], differ, { wait: false, share: '25%' })).notes).toContain('this may not reach ns2')
})

test.each([
  ['a server ends it late', ['a'], lacking(0, 5), /^done/],
  ['a server keeps it', ['a'], lacking(0, 999), /^the drain may still be in force at ns2/],
  ['a given server is gone', ['a', 'b'], throwing(/^b/, GONE), /^the drain may still be in force at b/],
  ['only the second server has it', ['a', 'b'], throwing(/^a clear/, responseFailure(404)), /^done/],
])('undrain --wait succeeds only if every server has ended the drain: %s', async (_, names, differ, text) => {
  expect((await play(undrain, names, differ)).end).toMatch(text)
})

test.each([
  ['a given server is gone', ['a', 'b'], throwing(/^b/, GONE)],
  ['a given server refuses', ['a', 'b'], throwing(/^b/, REFUSED)],
  ['a server is not given', ['a'], () => ({ isAlone: true, outsideServers: ['ns2'] })],
  ['the store is lost', ['a'], withoutStore()],
])(
  'undrain advises to clear by id, since a repetition may end the drain of somebody else: %s',
  async (_, names, differ) => {
    const { end, notes, stdout } = await play(undrain, names, differ, { wait: false })
    expect(end + notes + stdout).toContain('"windrose override clear ID --api URL"')
    expect(end + notes + stdout).not.toContain('repeat')
  },
)

test('while the store is lost, undrain says that the copy of another server will spread', async () => {
  const { stdout } = await play(undrain, ['a'], withoutStore(), { wait: false })
  expect(stdout).toMatch(/not yet at fra\/b: .* a copy .* stays, and then spreads/)
})
