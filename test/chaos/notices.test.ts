import { BURNT, FAULTS } from './faults.ts'
import { countNotices } from './notices.ts'

const LINK = FAULTS.find(({ name }) => name === 'link to the next site cut')
const notice = (status, subject, at, more = {}) => ({
  kind: 'site_down',
  from: 'a',
  seenFrom: [],
  status,
  subject,
  at,
  ...more,
})
const twice = [notice('down', 'ams', 3000), notice('down', 'ams', 4000, { from: 'b' })]

test.each([
  ['a loss and its end', BURNT, 2, [notice('down', 'ams', 3000), notice('up', 'ams', 25_000)], 0, 0],
  ['a loss that has not begun', BURNT, 2, [notice('down', 'ams', 500)], 1, 0],
  ['a healthy site', BURNT, 2, [notice('down', 'ord', 3000)], 1, 0],
  ['an end that has not come', BURNT, 2, [notice('up', 'ams', 9000)], 1, 0],
  ['a loss that is over', BURNT, 2, [notice('down', 'ams', 25_000)], 1, 1],
  ['one loss from two servers', BURNT, 2, twice, 1, 0],
  ['one loss from two servers without a store', BURNT, 0, twice, 0, 0],
  ['a site behind a cut link', LINK, 2, [notice('down', 'ord', 3000)], 1, 0],
  [
    'a site behind a cut link, as seen from one place',
    LINK,
    2,
    [notice('down', 'ord', 3000, { seenFrom: ['ams'] })],
    0,
    0,
  ],
])('the chaos run judges notices about %s', (_, fault, stores, notices, wrongNotices, pagesAfterRepair) => {
  const episode = { kind: { sites: 3, stores, agents: false }, fault, site: 0, beganAt: 1000, overAt: 20_000 }
  expect(countNotices(notices, episode, () => {})).toEqual({ notices: notices.length, wrongNotices, pagesAfterRepair })
})
