import { ROOT, readMasterFile, readName } from '@windrose/dns'
import { lookUpSrv } from './look-up-srv.ts'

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
