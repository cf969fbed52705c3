import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { findOutageTime, formatOutageTime } from './outage-time.ts'

const CHECKS = `checks:
  web: { type: http, interval: 5s, fast_interval: 1s, down_after: 2s }
  slow: { type: tcp, port: 81, interval: 10m }
  roles: { type: http, interval: 5s, fast_interval: 1s, down_after: 2s, passive_when: { status: [429] } }`

test.each([
  ['auto', 'web', '3 s to 9 s', ''],
  ['manual', 'web', '11 s to 25 s', ', with the wait of manual failback'],
  ['manual', 'web, slow', '11 s to 25 s', ', with the wait of manual failback'],
  ['manual', 'roles', '3 s to 9 s', ''],
])(
  'with failback %s and the checks %s, check says that a dead site stays for %s',
  async (failback, checks, time, why) => {
    const { configuration } = await readWritten(`sites: { fra: {}, iad: {} }
${CHECKS}
services:
  db: { policy: [{ failover: { failback: ${failback} } }], checks: [${checks}], pools: { fra: [192.0.2.1], iad: [192.0.2.2] } }\n`)
    expect(formatOutageTime(findOutageTime(configuration), configuration)).toBe(
      `a dead site stays in the answers for ${time}, and in caches for up to 15 s more (service db, check ${checks.split(',')[0]}${why})`,
    )
  },
)
