import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { findOutageTime, formatOutageTime } from './outage-time.ts'

test.each([
  [[99, 1], '10m', undefined],
  [[1000], 'off', undefined],
  [[1000], undefined, '59 s'],
  [[1000], '20s', '29 s'],
  [[999, 1], '10m', '109 s, or 9 s if it is alone in its pool'],
])('for pools of %j endpoints that keep connections for %s, check adds the time %s', async (sizes, kept, time) => {
  const services = sizes.map((size, pool) => {
    const addresses = Array.from({ length: size }, (_, i) => `10.${pool}.${i >> 7}.${1 + (i & 127)}`)
    return `s${pool}: { policy: failover, checks: [web], pools: { fra: [${addresses}] } }`
  })
  const { configuration } = await readWritten(`sites: { fra: {} }
checks: { web: { type: http${kept ? `, keep_connection: ${kept}` : ''} } }
services: { ${services} }\n`)
  const [first, second] = formatOutageTime(findOutageTime(configuration), configuration).split('\n')
  expect(first).toContain('for 3 s to 9 s')
  expect(second).toBe(
    time && `with kept connections, an endpoint that fails only on new connections stays for up to ${time}`,
  )
})
