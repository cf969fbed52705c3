import { TestClock } from '../../../system/src/testing/test-clock.ts'
import { NotConnected, responseFailure } from '../client/request-failures.ts'
import { beginDeploySteps, runDeploySteps } from './deploy-steps.ts'

const REQUEST = { target: 'web/fra', reason: 'release', refuseOverload: true }

/**
 * Runs a command of 20 s. With several `names`, the servers share no store. `differ` gets each request as `SERVER STEP` with its second and input, and
 * may throw, or return fields of the response.
 */
async function play(
  names,
  differ = () => ({}),
  { steps = runDeploySteps, tokenMs = Infinity, request = REQUEST } = {},
) {
  const clock = new TestClock()
  const done = []
  const notes = []
  const renewals = []
  const beganAt = clock.monotonicMs()
  const nowMs = () => clock.monotonicMs() - beganAt
  const sleep = (ms) => new Promise((resolve) => clock.after(ms, resolve))
  const clientOf = (name) => ({
    call: async (key, input) => {
      const step = key.startsWith('DELETE') ? 'clear' : key.split('/').at(-1)
      const fields = differ(`${name} ${step}`, nowMs() / 1000, input)
      if (['deploys', 'clear'].includes(step)) done.push(`${name} ${step}`)
      if (step === 'renew') renewals.push(input.isLast)
      const lists = 'warnings staying sick unproven excused silentSeconds cleared unconfirmed'
        .split(' ')
        .map((word) => [word, []])
      return {
        ...Object.fromEntries(lists),
        ...{ isAlone: names.length > 1, isInForce: true, ttlSeconds: 3, retreats: 0, checkSeconds: 1 },
        override: { id: `id-${name}`, target: 'web/fra', expiresAt: null },
        servers: step === 'survey' ? [] : { have: [name], missing: [] },
        ...fields,
      }
    },
    forgetServer() {},
    tokenEndsInMs: () => tokenMs - nowMs(),
    split: () => names.map((api) => ({ api, client: clientOf(api) })),
  })
  const start = async () => done.push('command') && { ended: sleep(20_000) }
  const pipeline = { client: clientOf(names[0]), note: (text) => notes.push(text), nowMs, sleep, after: clock.after }
  const ending = steps(pipeline, request, { name: 'sh', start }, 10_000).then(
    () => 'done',
    ({ message }) => message,
  )
  for (let i = 0; i < 120; i++) await new Promise(setImmediate).then(() => clock.advance(1000))
  return { end: await ending, done: done.join(', '), notes: notes.join('\n'), renewals }
}

const throwing =
  (pattern, error, from = 0) =>
  (request, seconds) => {
    if (pattern.test(request) && seconds >= from) throw error
  }
const surveying =
  (state, from = 0) =>
  (request, seconds) =>
    request.endsWith('survey') && seconds >= from && { servers: [{ name: 'ns3', state }] }

const WITHDRAWN = 'a deploys, b deploys, a clear, b clear'
const DEPLOYED = 'a deploys, b deploys, command, a clear, b clear'

test.each([
  ['all is well', undefined, DEPLOYED, /^done/],
  ['a third one hands out the target', surveying('handing_out'), WITHDRAWN, /^.*refused: .* answers of ns3/],
  ['a third one returns', surveying('handing_out', 2), WITHDRAWN, /^.*refused: .* answers of ns3/],
  ['there is a secondary', surveying('secondary'), DEPLOYED, /^done.*warning: ns3 still hands out/s],
  ['an address is silent', surveying('silent'), DEPLOYED, /^done.*warning: ns3 does not answer/s],
  ['the second refuses', throwing(/^b/, responseFailure(409, 'no')), 'a deploys, a clear', /^no/],
  ['the second is gone', throwing(/^b/, new NotConnected('no server')), 'a deploys, command, a clear', /has no drain/],
  [
    'the second sees a fault',
    (call) => call === 'b check' && { sick: ['x'] },
    'a deploys, b deploys, command',
    /end id-a --api a.*end id-b --api b/s,
  ],
])('a deploy on two servers without a store takes the right steps if %s', async (_, differ, steps, text) => {
  const { end, done, notes } = await play(['a', 'b'], differ)
  expect([done, `${end}\n${notes}`]).toEqual([steps, expect.stringMatching(text)])
})

test('a deploy in a fleet names its secondaries, and a server that has not ended the drain', async () => {
  const differ = (request, seconds) =>
    request === 'a clear'
      ? { servers: { have: ['a'], missing: ['ns2'] } }
      : surveying('secondary')(request, seconds) || { outsideServers: ['ns3'] }
  const notes = expect.stringMatching(/ns3 still hands out.*still in force at ns2/s)
  expect(await play(['a'], differ)).toMatchObject({ end: 'done', notes })
})

test('a deploy fails if a server that is known to run has not ended the drain', async () => {
  const unconfirmed = [{ id: 'id-a', missing: ['ns2'], running: ['ns2'] }]
  const differ = (request) => (request === 'a clear' ? { servers: { have: ['a'], missing: ['ns2'] } } : { unconfirmed })
  const { end, notes } = await play(['a'], differ)
  expect(end).toContain('the end of its drain has not reached the running ns2')
  expect(notes).not.toContain('the drain stays')
})

test('"deploy begin" drains one server, only warns of the others, and renews nothing', async () => {
  expect(await play(['a', 'b'], surveying('handing_out'), { steps: beginDeploySteps })).toEqual({
    end: 'done',
    done: 'a deploys',
    notes: expect.stringContaining('warning: ns3 shares no store'),
    renewals: [],
  })
})

test('a deploy renews its drain until it ends, and says when its token is about to expire', async () => {
  expect((await play(['a'], undefined, { tokenMs: 73_000 })).renewals).toEqual([false, false, false, true, true, true])
})

test('a deploy goes on if it cannot renew its drain, and says so', async () => {
  const notes = expect.stringContaining('cannot renew the drain id-a')
  expect(await play(['a'], throwing(/renew/, responseFailure(503)))).toMatchObject({ end: 'done', notes })
})

/** The second in which the deploy begins to check its target. Without a linger, that is after 5 s of caches and 20 s of the command. */
async function checksFrom(names, differ, options) {
  let first = Number.POSITIVE_INFINITY
  const watch = (request, seconds, input) => {
    if (request.endsWith('check')) first = Math.min(first, seconds)
    return differ(request, input)
  }
  const { end } = await play(names, watch, options)
  return end === 'done' ? first : end
}

test('a deploy runs its command after the longest linger of its servers, which does not count against the timeout', async () => {
  const without = await checksFrom(['a', 'b'], () => ({}))
  const lingers = { 'a deploys': 20, 'b deploys': 40 }
  expect(await checksFrom(['a', 'b'], (request) => ({ lingerSeconds: lingers[request] }))).toBe(without + 40)
})

test('"deploy begin" waits for the linger too', async () => {
  const looks = []
  const differ = (request, seconds) => (request.endsWith('{id}') ? looks.push(seconds) : { lingerSeconds: 40 })
  const { notes } = await play(['a'], differ, { steps: beginDeploySteps })
  expect(looks.at(-1)).toBeGreaterThanOrEqual(45)
  expect(notes).toContain('waiting about 3 s for cached answers to expire, and 40 s more')
})

test('a token that expires is reported while the command runs, and then with the way to finish', async () => {
  const { end, notes } = await play(['a'], throwing(/./, responseFailure(401, 'expired'), 10))
  expect([end, notes]).toEqual(['expired', expect.stringMatching(/goes on: expired\n.*new token, .*deploy end id-a$/)])
})
