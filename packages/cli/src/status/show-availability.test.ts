import { once } from 'node:events'
import { createServer } from 'node:http'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { run } from '../run.ts'

/** Runs the verb against a server that has one response. */
async function availability(args: string[], body: object, status = 200) {
  let query: object | undefined
  const server = createServer(({ url }, reply) => {
    query = Object.fromEntries(new URL(url, 'http://localhost').searchParams)
    reply.writeHead(status, { connection: 'close' }).end(JSON.stringify(body))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const [given, captured] = capture()
  const api = `http://127.0.0.1:${server.address().port}`
  const code = await run(['availability', ...args, '--api', api], given).finally(() => server.close())
  return { code, query, ...captured }
}

const RANGE = { from: '2026-03-09T00:00:00.000Z', to: '2026-03-09T12:00:00.000Z' }
const REPORT = { ...RANGE, estimatedBy: 'fra/ns1', services: [], notes: [], servicesLeftOut: 0 }

test('the report names its server, and shows announced outages and time without data apart', async () => {
  const old = { service: 'old', isRemoved: true, availability: null, noDataSeconds: 43_200, sites: [], costliest: [] }
  const web = {
    ...{ service: 'web', availability: 0.999, measuredSeconds: 36_000, lostSeconds: 36, noDataSeconds: 0 },
    ...{ announcedSeconds: 7200, announcedLostSeconds: 600 },
    sites: Object.entries({ ams: 1, fra: 0.9 }).map(([site, share]) => ({ site, availability: share })),
    costliest: [{ ...RANGE, lostSeconds: 36, site: 'fra', incident: 'fra-1' }],
  }
  const { stdout } = await availability([], { ...REPORT, services: [web, old] })
  expect(stdout).toBe(`Availability from 2026-03-09 00:00:00 UTC to 2026-03-09 12:00:00 UTC
Estimated for new connections from probes by fra/ns1, not counted from real requests.

SERVICE        USERS GOT  TIME LOST  MEASURED  NO DATA  SITES WITHOUT STEERING
web              99.90 %       36 s      10 h        -  fra 90.00 %, ams 100 %
old (removed)    no data          -         -     12 h

Announced outages, not counted above:
SERVICE  LASTED  TIME LOST
web         2 h     10 min

Largest losses:
SERVICE  TIME LOST  BEGAN                    LASTED  SITE  INCIDENT
web      36 s       2026-03-09 00:00:00 UTC  12 h    fra   fra-1

more: windrose incident show fra-1
`)
})

const SORRY = {
  ...{ service: 'web', availability: 0.9999996, measuredSeconds: 42_900.5, lostSeconds: 0.017, lastResortSeconds: 300 },
  ...{ announcedSeconds: 0, announcedLostSeconds: 0, noDataSeconds: 0, sites: [], costliest: [] },
}

test('time on the last resort stands beside the figure of its service', async () => {
  const services = [SORRY, { ...SORRY, service: 'shop', lastResortSeconds: 0 }]
  expect((await availability([], { ...REPORT, services })).stdout).toContain(`
SERVICE  USERS GOT  TIME LOST  LAST RESORT     MEASURED  NO DATA  SITES WITHOUT STEERING
web       99.999 %      < 1 s        5 min  11 h 55 min        -
shop      99.999 %      < 1 s            -  11 h 55 min        -
`)
})

test('two dates are asked for as whole days in UTC, and the CSV has plain numbers and no notes', async () => {
  const day = new Date(Date.now() - 2 * 86_400_000).toISOString().slice(0, 10)
  const old = { ...SORRY, service: '007', availability: null, lastResortSeconds: undefined }
  const body = { ...REPORT, to: '2026-03-11T00:00:00.000Z', services: [SORRY, old], notes: ['Damaged.'] }
  const { query, stdout, stderr } = await availability(['--from', day, '--to', day, '--csv'], body)
  expect(query).toEqual({ from: `${day}T00:00:00.000Z`, to: new Date(Date.parse(day) + 86_400_000).toISOString() })
  expect([stdout.split('\n'), stderr]).toEqual([
    [
      'service,first_day_utc,last_day_utc,availability_percent,lost_seconds,last_resort_seconds,measured_seconds,no_data_seconds,announced_seconds,announced_lost_seconds',
      'web,2026-03-09,2026-03-10,99.9999,0.017,300,42900.5,0,0,0',
      "'007,2026-03-09,2026-03-10,,0.017,,42900.5,0,0,0",
      '',
    ],
    'note: Damaged.\n',
  ])
})

test.each([
  '--month 2026-03 --since 7d',
  '--month 2026-03 --from 2026-03-01',
  '--month 2026-03 --to 2026-03-01',
  '--from 2026-03-01 --since 7d',
  '--to 2026-03-01 --since 7d',
  '--csv --json',
])('the options %s are refused together', async (args) => {
  expect(await availability(args.split(' '), REPORT)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('cannot be used with'),
  })
})

test('notes say what is missing, and that hours are widened to days', async () => {
  const { stderr } = await availability(['--since', '2h'], { ...REPORT, notes: ['Damaged.'], servicesLeftOut: 3 })
  expect(stderr).toMatch(/Damaged.*covers more than 2h.*leaves out 3 services/s)
})

test.each([
  ['401d', 2, 'use at most 400d'],
  ['30', 2, 'add a unit'],
])('--since %s exits with %i: %s', async (since, code, text) => {
  const result = await availability(['--since', since], {})
  expect(result).toMatchObject({ code, stderr: expect.stringContaining(text) })
})
