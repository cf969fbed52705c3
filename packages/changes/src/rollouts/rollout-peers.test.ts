import { realCompression } from '@windrose/server/host/real-host'
import { SILENCE_MS } from '@windrose/system'
import { compressRevision } from './revision-cache.ts'
import { RolloutPeers, readRolloutsPart } from './rollout-peers.ts'

/** Beside one other server. `offers` are the revisions that servers offer. */
function open({ peer = {}, reported = {}, versions = ['rollouts'], offers = [] } = {}) {
  const published = []
  const share = (name) => ({
    of: () => reported,
    all: () => offers.map((body) => ({ body })),
    publish: (_body, isUrgent) => published.push(isUrgent ? `${name} at once` : name),
  })
  const fleet = {
    parts: { share },
    peers: [{ key: 'key', kind: 'server', vantage: 'iad', name: 'ns2', isAlive: true, knownMs: SILENCE_MS, ...peer }],
    replication: { replicator: { received: new Map([['key', { versions: new Set(versions) }]]) } },
  }
  const gunzip = jest.fn(realCompression.gunzip)
  return { peers: new RolloutPeers({ fleet, host: { compression: { gunzip } } }), published, gunzip }
}

test.each([
  ['is heard', 'takes part and is not lost', {}, true, false],
  ['is silent', 'takes part and is lost', { peer: { isAlive: false } }, true, true],
  [
    'has had no time to beat',
    'takes part and is not lost',
    { peer: { isAlive: false, knownMs: SILENCE_MS - 1 } },
    true,
    false,
  ],
  ['has turned revisions off', 'takes no part and is not lost', { reported: { isOff: true } }, false, false],
  ['has never taken revisions', 'takes no part and is not lost', { versions: [] }, false, false],
])('a server that %s %s', (_, __, state, takesPart, isLost) => {
  expect(open(state).peers.all).toMatchObject([{ server: 'iad/ns2', takesPart, isLost }])
})

test('a revision is fetched past servers that lack it or offer nonsense, and a damaged offer is unpacked only once', async () => {
  const { hash, gzipped, revision } = await compressRevision(realCompression, { files: { 'windrose.yaml': '' } })
  const { peers, gunzip } = open({
    offers: [undefined, 7, 'AAAA', gzipped.toString('base64')].map((offer) => ({ [hash]: offer })),
  })
  expect([await peers.fetch(hash), await peers.fetch(hash)]).toMatchObject([{ revision }, { revision }])
  expect(gunzip).toHaveBeenCalledTimes(3)
})

const PART = { ledger: [], serving: null }
const offersOf = (...hashes) => hashes.map((hash) => ({ hash, gzipped: Buffer.of() }))

test.each([
  ['nothing for the same revisions in another order', {}, ['b', 'a'], []],
  ['other revisions', {}, ['a'], ['revisions at once']],
  ...[{ isOff: true }, { ledger: [] }, { serving: 'a' }, { problem: 'no' }, { waiting: [] }].map((change) => [
    `a change of ${Object.keys(change)}`,
    change,
    ['a', 'b'],
    ['rollouts at once'],
  ]),
])('after its first state, a server publishes %s', (_, change, hashes, parts) => {
  const { peers, published } = open()
  peers.publish(PART, offersOf('a', 'b'))
  peers.publish({ ...PART, ...change }, offersOf(...hashes))
  expect(published).toEqual(['revisions', 'rollouts', ...parts])
})

test('a server that has never taken revisions publishes nothing', () => {
  const { peers, published } = open()
  peers.publish({ ...PART, isOff: true }, [])
  expect(published).toEqual([])
})

test('the part of another server is read as it was written, and without what is malformed', () => {
  const part = { isOff: true, ledger: [], serving: 'a', problem: 'no', waiting: [{ team: 'shop', isLast: true }] }
  expect(readRolloutsPart(part)).toEqual(part)
  expect(readRolloutsPart({ isOff: 1, ledger: 1, serving: 1, problem: 1, waiting: 1 })).toEqual({
    ...PART,
    waiting: [],
  })
})
