import { isSiteDown, shownCounts } from '@windrose/messages'
import { fixture } from '@windrose/steering/testing/fixtures'
import { countEndpointStates } from './fleet-summary.ts'

test.each([
  ['one that flaps and is down now', ['D', 'L'], true],
  ['a spare address', ['D', 'N'], true],
  ['one that flaps and is up now', ['D', 'F'], false],
  ['one that is not probed yet', ['D', '?'], false],
  ['nothing that was ever up', ['N', 'N'], false],
])('whether a site with %s is down goes by the present results', (_, fra, expected) => {
  const configuration = { sites: [{}], endpoints: fra.map(() => ({ site: 0 })) }
  const [endpoints] = countEndpointStates(configuration, fixture({ fra }).health, 'site')
  expect(isSiteDown({ endpoints })).toBe(expected)
})

test('a dead endpoint that flaps counts as down for people, and as flapping in JSON', () => {
  const fra = ['D', 'L', 'F', 'N']
  const configuration = { sites: [{}], endpoints: fra.map(() => ({ site: 0 })) }
  const [endpoints] = countEndpointStates(configuration, fixture({ fra }).health, 'site')
  expect(endpoints).toMatchObject({ down: 1, flapping: 2, unknown: 1 })
  expect(shownCounts(endpoints)).toMatchObject({ down: 2, flapping: 1, unknown: 1 })
})
