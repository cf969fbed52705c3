import { dropSites } from './drop-sites.ts'

const POOL = { endpoints: [] }
const POOLS = { fra: POOL, iad: POOL }
const withoutIad = (settings, closesFences = false) =>
  dropSites({ services: {}, ...settings }, (site) => ['fra', 'ams'].includes(site), closesFences)
const stepOf = (step, closesFences?) =>
  withoutIad({ services: { shop: { pools: POOLS, policy: [step] } } }, closesFences).settings.services.shop.policy[0]
const geo = (area, more = {}) => ({ geo: { ...more, areas: { eu: area } } })

test.each([
  [
    'tiers',
    { failover: { tiers: ['iad', ['iad'], ['ams', 'iad'], 'fra'], trickle: 1 } },
    { failover: { tiers: [['ams'], 'fra'], trickle: 1 } },
  ],
  ['biases', { nearest: { bias: { iad: 1, fra: 2 } } }, { nearest: { bias: { fra: 2 } } }],
  [
    'the policy of an area',
    geo({ sites: ['iad', 'fra'], policy: [{ failover: { tiers: ['iad', 'fra'] } }] }),
    geo({ sites: ['fra'], policy: [{ failover: { tiers: ['fra'] } }] }),
  ],
  ['no step that names none', { failover: { trickle: 1 } }, { failover: { trickle: 1 } }],
])('a removed site drops out of %s', (_, step, left) => {
  expect(stepOf(step)).toEqual(left)
})

test.each([
  ['its own fence', 'is closed', geo({ sites: ['iad'], fence: true }), true],
  ['the fence of its step', 'is closed', geo({ sites: ['iad'] }, { fence: true }), true],
  ['an exception from that fence', 'stays open', geo({ sites: ['iad'], fence: false }, { fence: true }), undefined],
  ['a fence with another site', 'stays open', geo({ sites: ['iad', 'fra'], fence: true }), undefined],
  ['a fence that never had a site', 'stays open', geo({ sites: [], fence: true }), undefined],
])("an overruled team's area with %s %s", (_, __, step, isClosed) => {
  const area = stepOf(step, true).geo.areas.eu
  expect([area.isClosed, area.isRefused]).toEqual([isClosed, isClosed])
})

test('a pool goes with the site of the pool that it stands for, and no other nested one does', () => {
  const nested = {
    lost: 'shop/iad',
    kept: 'shop/fra',
    whole: 'shop',
    inner: 'all/whole',
    typo: 'shop/ord',
    foreign: 'web/iad',
  }
  const pools = Object.fromEntries(Object.entries(nested).map(([name, service]) => [name, { service }]))
  const { dropped } = withoutIad({ services: { shop: { pools: POOLS, policy: [] }, all: { pools, policy: [] } } })
  expect(dropped).toEqual([
    { service: 'shop', site: 'iad' },
    { service: 'all', site: 'lost' },
  ])
})

test('a removed site drops out of a guarantee, unless it was the last one there', () => {
  const guarantees = [{ served_by: ['fra', 'iad'] }, { served_by: ['iad'] }, { survives: 1 }]
  expect(withoutIad({ guarantees }).settings.guarantees).toEqual([{ served_by: ['fra'] }, ...guarantees.slice(1)])
})
