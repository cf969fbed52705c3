import { ROOT, Rtype, readMasterFile, readName } from '@windrose/dns'
import { lookUpSrv } from './look-up-srv.ts'
import { ResolverFailure } from './resolvers.ts'

const records = (text) => readMasterFile({ file: '', origin: ROOT, text }).records
const NODES = [1, 2, 3, 4]
const SRV = records(NODES.map((i) => `_web. 9 SRV 1 1 80 n${i}.`).join('\n'))
const additionals = records([...NODES, 1].map((i) => `n${i}. 7 A 192.0.2.${i}`).join('\n'))
const lookUp = (answersOf, max = 4) =>
  lookUpSrv({ ask: async (_n, _t, _c, tcp) => ({ answers: answersOf(tcp), additionals }) }, readName('_web.'), max)

test('an answer that was shortened without a flag is completed over TCP', async () => {
  const { targets, ttl } = await lookUp((tcp) => (tcp ? SRV : SRV.slice(0, 3)))
  expect([targets.map(({ address }) => address[3]), ttl]).toEqual([NODES, 7])
})

test('the target "." is no target', async () => {
  expect((await lookUp(() => records('_web. 9 SRV 0 0 0 .'))).targets).toEqual([])
})

test('too many targets are refused', async () => {
  await expect(lookUp(() => SRV, 3)).rejects.toThrow('_web. has 4 targets: the limit is 3')
})

test('targets of later priorities come last, and are cut at the limit', async () => {
  const mixed = records('_web. 9 SRV 3 1 80 n1.\n_web. 9 SRV 2 1 80 n2.\n_web. 9 SRV 1 1 80 n3.')
  const { targets } = await lookUp(() => mixed, 2)
  expect(targets.map(({ address, priority }) => `${address[3]} ${priority}`)).toEqual(['3 1', '2 2'])
})

/** Looks up 200 targets, whose questions fail with `code` unless they are for `answered`. */
async function lookUpFailing(code, given, answered?) {
  const zone = records(
    Array.from({ length: 200 }, (_, i) => `_web. 9 SRV 1 1 80 n${i}.\nn${i}. 9 A 192.0.2.${i}`).join('\n'),
  )
  let failed = 0
  const ask = async (_, qtype) => {
    if (qtype === Rtype.SRV || qtype === answered)
      return { answers: zone.filter(({ rtype }) => rtype === qtype), additionals: given }
    failed++
    throw new ResolverFailure('no luck', code)
  }
  const { targets, unresolved } = await lookUpSrv({ ask }, readName('_web.'), 1000)
  return { targets: targets.length, unresolved: unresolved.length, failed }
}

test('the addresses of one family count when the other family fails', async () => {
  expect(await lookUpFailing('SERVFAIL', [], Rtype.A)).toEqual({ targets: 200, unresolved: 200, failed: 200 })
})

test('after many timeouts the remaining targets are unresolved without a question', async () => {
  const { failed, ...counts } = await lookUpFailing('silent', additionals)
  expect(counts).toEqual({ targets: 4, unresolved: 2 * 196 })
  expect(failed).toBeLessThan(100)
})

test('the lookup fails and names a target if none resolves', async () => {
  await expect(lookUpFailing('silent', [])).rejects.toThrow('target n0.: no luck')
})
