import { findRights } from './rights.ts'

const services = [{ name: 'web' }, { name: 'cart', team: 'shop' }]
const TARGETS = ['site:fra', 'site:iad', 'web', 'web/fra', 'web/iad/192.0.2.2', 'cart/fra']

test.each([
  [{}, TARGETS],
  [{ sites: ['iad'] }, ['site:iad', 'web', 'web/iad/192.0.2.2']],
  [{ services: ['w*'] }, ['web', 'web/fra', 'web/iad/192.0.2.2']],
  [{ services: ['s*'] }, []],
  [{ operates: ['shop'] }, ['cart/fra']],
])('a user with the limits %j is offered overrides of %j', (limits, offered) => {
  expect(TARGETS.filter(findRights({ services }, limits).mayOverride)).toEqual(offered)
})

test.each([
  [{}, TARGETS],
  [{ sites: ['fra'] }, ['site:fra', 'web/fra', 'cart/fra']],
  [{ services: ['w*'] }, ['web', 'web/fra', 'web/iad/192.0.2.2']],
])('a user with the limits %j may end the overrides of %j', (limits, offered) => {
  const { mayEnd } = findRights({ services }, limits)
  expect(TARGETS.filter((target) => mayEnd({ target, action: 'drain', author: 'ann' }))).toEqual(offered)
})

test.each([
  ['pool', 'cart/fra'],
  ['endpoint', 'cart/fra/192.0.2.1'],
])('a team may end the hold of its own %s', (kind, target) => {
  const { mayEnd } = findRights({ services }, { operates: ['shop'] })
  const hold = { kind, target, action: 'drain', author: 'windrose' }
  expect([hold, { ...hold, share: 0.5 }, { ...hold, author: 'sre' }].map(mayEnd)).toEqual([true, false, false])
})
