import { metricsOf } from './addresses.ts'
import { readServers } from './read-answers.ts'

test.each([
  ['192.0.2.53', '127.0.0.1:9153'],
  ['192.0.2.53/10.0.1.5', '127.0.0.1:9153'],
  ['10.0.1.5', '10.0.1.5:9153'],
])('a server at %s has its metrics at %s', (text, expected) => {
  expect(metricsOf({ addresses: readServers(text).map(({ address }) => address) })).toBe(expected)
})
