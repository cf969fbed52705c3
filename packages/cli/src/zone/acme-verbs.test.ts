import { withSurroundings } from '@windrose/terminal'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { NotConnected, responseFailure } from '../client/request-failures.ts'
import { cleanUpChallenge, presentChallenge } from './acme-verbs.ts'

/** `respond` gets the seconds since the start, and returns fields of the response. */
async function present(respond) {
  const challenge = { name: '_acme-challenge.www.example.com.', value: 'a'.repeat(43), expiresAt: 'later' }
  const input = { name: 'www.example.com', value: challenge.value, for: '1h' }
  const repeats = []
  let timeMs = 0
  const call = async (_, { isRepeat }) => {
    repeats.push(isRepeat)
    return { challenge, ...respond(timeMs / 1000) }
  }
  const pipeline = {
    client: { call, split: () => [{}] },
    note() {},
    nowMs: () => timeMs,
    sleep: async (ms) => (timeMs += ms),
  }
  await withSurroundings(capture()[0], () => presentChallenge(input, pipeline))
  return repeats
}

const servers = { have: ['fra/ns1'], missing: ['iad/ns2'] }

test('acme present fails if a server that is known to run lacks the record', async () => {
  await expect(present(() => ({ servers, running: ['iad/ns2'] }))).rejects.toThrow(
    'has not reached the running iad/ns2',
  )
})

test('acme present succeeds while a silent server lacks the record', async () => {
  await expect(present(() => ({ servers, running: [] }))).resolves.toEqual([undefined])
})

test('acme present asks for an upgrade of its server only if another one lacks the record', async () => {
  await expect(present(() => ({ servers: { have: ['fra/ns1', 'iad/ns2'], missing: [] } }))).resolves.toEqual([
    undefined,
  ])
  await expect(present(() => ({ servers }))).rejects.toThrow('upgrade that server')
})

test('acme present waits for a server that has just died or restarts, and sets the record once', async () => {
  const repeats = await present((seconds) => ({ servers, running: seconds < 19 ? ['iad/ns2'] : [] }))
  expect(repeats).toEqual([undefined, ...Array(19).fill(true)])
})

/** Runs a verb that is given the servers a and b, which share no store unless `differ` says so. `differ` gets a name, and may throw. */
async function playOnBoth(verb, differ = () => ({})) {
  const challenge = { name: '_acme-challenge.www.example.com.', value: 'a'.repeat(43), expiresAt: 'later' }
  const asked = []
  const notes = []
  let timeMs = 0
  const connect = (name) => ({
    split: () => ['a', 'b'].map((api) => ({ api, client: connect(api) })),
    call: async (_, { isRepeat }) => {
      asked.push(isRepeat ? `${name} again` : name)
      return { challenge, cleared: [challenge], servers: { have: [name], missing: [] }, running: [], ...differ(name) }
    },
  })
  const pipeline = {
    client: connect('a'),
    note: (text) => notes.push(text),
    nowMs: () => timeMs,
    sleep: async (ms) => (timeMs += ms),
  }
  const [given, captured] = capture()
  const input = { name: 'www.example.com', value: challenge.value, for: '1h' }
  const end = await withSurroundings(given, () => verb(input, pipeline)).then(
    () => 'done',
    ({ message }) => message,
  )
  return { end, asked, notes: notes.join('\n'), stdout: captured.stdout }
}

const failingAt = (failing, error) => (name) => {
  if (name === failing) throw error
}

describe.each([presentChallenge, cleanUpChallenge])('%p with two given servers', (verb) => {
  test('goes to both if they share no store', async () => {
    const { end, asked, stdout } = await playOnBoth(verb)
    expect([end, asked]).toEqual(['done', ['a', 'b']])
    expect(stdout).toMatch(verb === presentChallenge ? /^set .*\nanswered at a, b\n$/ : /^removed: .*\n$/)
  })

  test('goes to one if a store spreads the change', async () => {
    const { end, asked } = await playOnBoth(verb, () => ({ servers: { have: ['a', 'b'], missing: [] } }))
    expect([end, asked]).toEqual(['done', ['a']])
  })

  test('goes to both while the store is lost', async () => {
    const { end, asked, notes } = await playOnBoth(verb, (name) => {
      const missing = [name === 'a' ? 'b' : 'a']
      return { servers: { have: [name], missing }, running: missing }
    })
    expect([end, asked, notes]).toEqual(['done', ['a', verb === presentChallenge ? 'b again' : 'b'], ''])
  })

  test.each([
    ['a', 403],
    ['b', 403],
    ['b', 404],
  ])('fails if %s refuses with %d', async (name, status) => {
    const { end, asked } = await playOnBoth(verb, failingAt(name, responseFailure(status, 'no')))
    expect([end, asked]).toEqual([expect.stringContaining(`has not reached the running ${name}:`), ['a', 'b']])
  })

  test('only warns of a silent server', async () => {
    const { end, notes } = await playOnBoth(verb, failingAt('b', new NotConnected('gone')))
    expect([end, notes]).toEqual(['done', expect.stringContaining('nothing was changed at b: gone')])
  })
})

test('acme cleanup removes a record that only the second server has', async () => {
  const differ = (name) => name === 'a' && { cleared: [], servers: { have: [], missing: [] } }
  expect((await playOnBoth(cleanUpChallenge, differ)).stdout).toMatch(/^removed: .*\n$/)
})
