import fc from 'fast-check'
import {
  formatEndpointId,
  formatPoolId,
  isPoolReference,
  listedId,
  parseEndpointId,
  parseEndpointLabel,
  parsePoolId,
  parseServiceReference,
  poolOfId,
  serviceOfId,
} from './ids.ts'

const anyName = fc.stringMatching(/^[A-Za-z0-9][\w.-]{0,8}$/)
const anyAddress = fc.oneof(fc.ipV4(), fc.ipV6())
const anyLabel = fc.oneof(
  anyAddress,
  anyName,
  fc.tuple(anyName, anyAddress).map((parts) => parts.join('/')),
)

test('the id of any endpoint gives back its parts, its pool and its service', async () => {
  await fc.assert(
    fc.property(anyName, anyName, anyLabel, (service, site, endpoint) => {
      const id = formatEndpointId({ service, site, endpoint })
      const pool = formatPoolId({ service, site })
      expect(parseEndpointId(id)).toEqual({ service, site, endpoint })
      expect([parsePoolId(id), parsePoolId(pool), parseServiceReference(pool)]).toEqual(
        Array(3).fill({ service, site }),
      )
      expect([poolOfId(id), ...[id, pool, service].map(serviceOfId)]).toEqual([pool, service, service, service])
    }),
  )
})

test('a reference to a whole service has no site', () => {
  expect(parseServiceReference('web')).toEqual({ service: 'web', site: undefined })
  expect(['web', 'web/fra'].map(isPoolReference)).toEqual([false, true])
})

test('the missing parts of an id are empty', () => {
  expect(parseEndpointId('web')).toEqual({ service: 'web', site: '', endpoint: '' })
})

test.each([
  ['192.0.2.1', '192.0.2.1', '192.0.2.1'],
  ['lb.example.net.', 'lb.example.net.', 'lb.example.net.'],
  ['lb.example.net./2001:db8::1', 'lb.example.net.', '2001:db8::1'],
])('the endpoint %s is listed as %s, and answered as %s', (label, listed, answered) => {
  expect(parseEndpointLabel(label)).toEqual({ listed, answered })
  expect(listedId(`web/fra/${label}`)).toBe(`web/fra/${listed}`)
})
