import { NO_MEMORY, TargetState } from '@windrose/health'
import { NO_END } from '@windrose/system'
import { configurationFor } from '../../testing/fleet.ts'
import { returnsAt } from './pool-record.ts'
import { loadRecords, saveRecords } from './saved-records.ts'

/** It came up just now, and flaps for so long. */
const flapping = (ms, verdict = TargetState.up) => [verdict, 0, 2, 1000, ms, 0]
const at = (...sites) => configurationFor({ sites, rampMs: 40_000 })
const backoffs = [{ shed: 0, cost: 0.3, strikes: 1, until: 9000 }]
const EJECTED = { serial: 3, from: 0, to: 1, at: -1000, isRecovery: false, backoffs, lost: '' }
const NOTHING = {
  verdicts: {},
  newcomers: {},
  absent: [],
  keeping: [],
  pools: {},
  unreliable: { pools: {}, excused: {}, moves: {} },
}

/** Every section of the state file, for the first endpoint. */
function everything(site) {
  const pool = `web/${site}`
  const id = `web/${site}/192.0.2.1`
  const memory = flapping(5000)
  return {
    verdicts: { '': { [id]: memory }, eu: { [id]: flapping(7000) } },
    newcomers: { [id]: 2 },
    absent: [id],
    unreached: { [id]: ['iad', 'sin'] },
    keeping: [id],
    pools: { [pool]: { ipv4: memory, 'ipv4 eu': flapping(9000), ipv6: flapping(0, TargetState.down) } },
    unreliable: {
      pools: { [`${pool} ipv4`]: { memory, reaction: 'avoided', percent: 30, isEarly: true } },
      excused: { [id]: 3000 },
      moves: { [`${pool} ipv4`]: EJECTED, [id]: EJECTED },
    },
  }
}

function save(records, now = 0) {
  for (const steps = saveRecords(records, now); ;) {
    const { done, value } = steps.next()
    if (done) return value
  }
}

function fromSource(configuration) {
  const endpoints = configuration.endpoints.map((row) => ({ ...row, endpoint: { ...row.endpoint, source: 'k8s' } }))
  return { ...configuration, endpoints }
}

test('records are saved as they were loaded, with their times as ages', () => {
  const records = loadRecords(at('fra', 'iad'), everything('fra'), 100_000)
  expect(save(records, 100_000)).toEqual(everything('fra'))
  const [{ ipv4, ipv6 }, iad] = records.pools.values()
  const falls = [ipv4.falls.get(''), ipv4.falls.get('eu'), ipv6.falls.get(''), iad.ipv4.falls]
  expect(falls.map(returnsAt)).toEqual([105_000, 109_000, NO_END, -NO_END])
})

test('a renamed site keeps all that is known of its endpoint and its pool', () => {
  const records = loadRecords(at('fra'), everything('fra'), 0)
  records.reset(at('muc'))
  records.removed.clear()
  expect(save(records)).toEqual(everything('muc'))
})

test('a rename that is taken back keeps what was learnt meanwhile', () => {
  const records = loadRecords(at('fra'), everything('fra'), 0)
  records.reset(at('muc'))
  records.rows[0].memory = { ...NO_MEMORY, verdict: TargetState.down }
  records.reset(at('fra'))
  expect(records.rows[0].memory.verdict).toBe(TargetState.down)
})

test('a pool keeps its own falls when it gets the address of another', () => {
  const pools = { 'web/fra': { ipv4: flapping(9000) }, 'web/ams': { ipv4: flapping(1000) } }
  const records = loadRecords(at('fra', 'ams'), { pools }, 0)
  records.reset(at('ams'))
  expect(save(records).pools).toEqual({ 'web/ams': pools['web/ams'] })
})

test.each([
  ['by a reload', at('fra')],
  ['while the server is stopped', at()],
])('an endpoint that is removed %s keeps only its verdicts, and returns with them', (_, first) => {
  const records = loadRecords(first, everything('fra'), 0)
  for (const configuration of [at(), at('fra')]) {
    records.reset(configuration)
    expect(save(records)).toEqual({ ...NOTHING, verdicts: everything('fra').verdicts })
  }
  expect(records.rows[0].memory.verdict).toBe(TargetState.up)
})

test('an address that a source lists again starts without a verdict', () => {
  const listed = fromSource(at('fra'))
  const empty = { ...at('fra'), endpoints: [] }
  for (const [first, next] of [
    [listed, empty],
    [empty, listed],
  ]) {
    const records = loadRecords(first, everything('fra'), 0)
    records.follow(next, [0])
    expect(save(records)).toMatchObject({ absent: [] })
    expect(save(records).verdicts).toEqual({})
  }
})

test.each([
  [1001, 1001],
  [1002, 0],
])('of %d removed endpoints beside one present, %d are remembered', (count, kept) => {
  const memories = Object.fromEntries(Array.from({ length: count }, (_, i) => [`old/fra/${i}`, flapping(0)]))
  const records = loadRecords(at('fra'), { verdicts: { '': memories } }, 0)
  records.reset(at('fra'))
  expect(records.removed.size).toBe(kept)
})

test('the falls of a pool are remembered for 20 minutes and a ramp, or while one family is down', () => {
  const up = { ipv4: flapping(0) }
  const pools = { 'web/fra': up, 'web/ams': { ...up, ipv6: flapping(0, TargetState.down) } }
  const records = loadRecords(at('fra', 'ams'), { pools }, 0)
  const keptAt = (now) => Object.keys(save(records, now).pools)
  expect([keptAt(1_240_000), keptAt(1_240_001)]).toEqual([['web/fra', 'web/ams'], ['web/ams']])
})
