import { findFormerIds } from './former-ids.ts'

const WEB = 'web/fra/192.0.2.1'
const API = 'api/fra/192.0.2.1'

test.each([
  [
    'a renamed site',
    ['web/muc/192.0.2.1', 'api/muc/192.0.2.1'],
    { 'web/muc/192.0.2.1': WEB, 'api/muc/192.0.2.1': API },
  ],
  ['a renamed service', ['www/fra/192.0.2.1', API], { 'www/fra/192.0.2.1': WEB }],
  ['two renamed services', ['www/fra/192.0.2.1', 'rest/fra/192.0.2.1'], {}],
  ['another address', [WEB, 'api/fra/192.0.2.2'], {}],
  ['an added service', [WEB, API, 'new/fra/192.0.2.1'], {}],
])('after %s, endpoints are known by the ids that they had in the same service', (_, ids, former) => {
  expect(Object.fromEntries(findFormerIds(ids, [WEB, API]))).toEqual(former)
})
