import { formatName, readName } from '@windrose/dns'
import { Exchange, SILENCE } from '@windrose/nameserver'
import { WORKER_CELLS, WorkerCell } from '../threads/worker-cells.ts'
import { QuerySampler } from './sample-queries.ts'
import { SAMPLES_WANTED, SampleRing } from './sample-ring.ts'
import { type QuerySample, ThreadSamples } from './thread-samples.ts'

function exchangeOf(name: string): Exchange {
  const qname = readName(name) as Uint8Array
  const packet = Uint8Array.of(...new Uint8Array(12), ...qname, 0, 1, 0, 1)
  const exchange = new Exchange(packet, packet)
  exchange.query.qname.length = qname.length
  exchange.query.questionLength = qname.length + 4
  exchange.source.set([192, 0, 2, 1])
  return exchange
}

function openThread(length = 50) {
  const samples = new ThreadSamples()
  const cells = new Int32Array(WORKER_CELLS)
  const answer = new QuerySampler(new SampleRing(samples.memory), cells, 7).around(() => length)
  return { samples, cells, answer }
}

const weightOf = (samples: readonly QuerySample[]): number => samples.reduce((sum, { weight }) => sum + weight, 0)

test('draws every query of light traffic, with its name, resolver and client subnet', () => {
  const { samples, answer } = openThread()
  const longest = `${'a'.repeat(63)}.`.repeat(3).concat('b'.repeat(61), '.')
  const withSubnet = exchangeOf(longest)
  Object.assign(withSubnet.query, { subnetLength: 7, subnetFamily: 1, subnetSource: 24 })
  withSubnet.query.subnetAddress.set([198, 51, 100])
  for (const exchange of [withSubnet, exchangeOf('www.example.')]) answer(exchange)
  const resolver = Uint8Array.of(192, 0, 2, 1)
  expect(samples.take(0).map((sample) => ({ ...sample, qname: formatName(sample.qname) }))).toMatchObject([
    { weight: 1, qname: longest, resolver, subnet: Uint8Array.of(198, 51, 100, 0) },
    { weight: 1, qname: 'www.example.', resolver, subnet: undefined },
  ])
})

test('estimates heavy traffic with a rhythm from few samples, and draws every query again when it is over', () => {
  const { samples, answer } = openThread()
  const rare = exchangeOf('rare.')
  const usual = exchangeOf('usual.')
  const seconds = Array.from({ length: 200 }, () => {
    for (let i = 0; i < 4000; i++) answer(i % 4 === 0 ? rare : usual)
    return samples.take(0)
  })
  const all = seconds.flat()
  expect(all.length).toBeLessThan(200 * SAMPLES_WANTED)
  expect(weightOf(all) / 800_000).toBeCloseTo(1, 1)
  expect(weightOf(all.filter(({ qname }) => formatName(qname) === 'rare.')) / 200_000).toBeCloseTo(1, 1)
  samples.take(0)
  answer(rare)
  expect(samples.take(0)).toMatchObject([{ weight: 1 }])
})

test('a burst after silence is estimated, not cut off where the ring ends', () => {
  const { samples, answer } = openThread()
  const exchange = exchangeOf('www.example.')
  for (let i = 0; i < 300_000; i++) answer(exchange)
  expect(Math.abs(weightOf(samples.take(0)) / 300_000 - 1)).toBeLessThan(0.3)
})

test('a packet without a response is no sample', () => {
  const { samples, answer } = openThread(SILENCE)
  answer(exchangeOf('www.example.'))
  expect(samples.take(0)).toEqual([])
})

test('a sample keeps the service and the client map that answered it when a reload renumbers them', () => {
  const { samples, cells, answer } = openThread()
  const exchange = exchangeOf('www.example.')
  exchange.reply.service = 0
  for (const [version, name] of ['old', 'new'].entries()) {
    samples.follow({ services: [{ name, clientMap: 0 }], maps: [`map of ${name}`] } as never, version)
    cells[WorkerCell.takenVersion] = version
    answer(exchange)
  }
  expect(samples.take(1)).toMatchObject([
    { service: 'old', map: 'map of old' },
    { service: 'new', map: 'map of new' },
  ])
})
