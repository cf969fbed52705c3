import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { findOutageTime, formatOutageTime } from './outage-time.ts'

test.each([
  ['type: https', 2, '19 s'],
  ['type: http', 1000, '83 min'],
  ['type: http', 1, undefined],
  ['type: http, port: 8080', 2, undefined],
  ['type: https, host: www.example.org', 2, undefined],
])('with { %s } for %i services at one address, check says that a turn takes %s', async (check, count, time) => {
  const names = Array.from({ length: count }, (_, i) => `s${i}`)
  const { configuration } = await readWritten({
    'windrose.yaml': `sites: { fra: {} }
checks: { web: { ${check} } }
services: { ${names.map((name) => `${name}: { policy: all, checks: [web], pools: { fra: [192.0.2.1] } }`)} }
zones: { example.org: { records: z.zone, steer: { ${names.map((name) => `${name}: ${name}`)} } } }`,
    'z.zone': '$TTL 1h\n@ SOA ns.example.net. hostmaster 1 1h 15m 1w 30s\n@ NS ns.example.net.\n',
  })
  const [, ...others] = formatOutageTime(findOutageTime(configuration), configuration).split('\n')
  const sharing = `${count.toLocaleString('en')} services take turns in check web at 192.0.2.1`
  expect(others).toEqual(
    time ? [expect.stringContaining(`${sharing}, so one that fails alone stays for up to ${time};`)] : [],
  )
})
