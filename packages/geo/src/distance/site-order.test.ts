import fc from 'fast-check'
import { orderOf } from '../testing/areas.ts'
import { greatCircleKm } from './great-circle.ts'
import { biasFactor, type PlacedSite } from './site-distances.ts'

const site = (index: number, latitude: number, longitude: number, bias = 0): PlacedSite => ({
  index,
  latitude,
  longitude,
  bias,
})

const US = site(0, 38.9, -77)
const IE = site(1, 53.3, -6.3)
const SG = site(2, 1.3, 103.9)
const TR = site(3, 38.7, 35.5)
const BR = site(4, -22.9, -43.2)

const GENEVA = { latitude: 46.2, longitude: 6.1 }
const VIRGINIA = { latitude: 38.9, longitude: -77.5 }
const PERTH = { latitude: -31.95, longitude: 115.86 }
const SYDNEY = { latitude: -33.9, longitude: 151.2 }

describe('the sites of a client', () => {
  test.each([
    ['Geneva', [US, IE, SG], GENEVA, [IE, US, SG]],
    ['Virginia', [US, IE, SG], VIRGINIA, [US, IE, SG]],
    // Two cities in one country with different second choices.
    ['Perth', [US, IE, SG], PERTH, [SG, IE, US]],
    ['Sydney', [US, IE, SG], SYDNEY, [SG, US, IE]],
    ['Geneva, five sites', [US, IE, SG, TR, BR], GENEVA, [IE, TR, US]],
    ['Virginia, five sites', [US, IE, SG, TR, BR], VIRGINIA, [US, IE, BR]],
    ['Perth, five sites', [US, IE, SG, TR, BR], PERTH, [SG, TR, BR]],
    ['Sydney, five sites', [US, IE, SG, TR, BR], SYDNEY, [SG, BR, TR]],
  ])('the sites of a client in %s are in the order of their great-circle distances', (_, sites, client, order) => {
    expect(orderOf(sites, 3).nearest(client)).toEqual(order.map(({ index }) => index))
  })

  test('finds the nearest site across the date line, where a difference of longitudes would mislead', () => {
    const order = orderOf([site(0, -18, 150), site(1, -18, -179)], 3)
    expect(order.nearest({ latitude: -18, longitude: 179 })).toEqual([1, 0])
  })

  test('finds the nearest site in the far north, where degrees of longitude are short', () => {
    const order = orderOf([site(0, 52.37, 4.9), site(1, 60.17, 24.94)], 3)
    expect(order.nearest({ latitude: 59.91, longitude: 10.75 })).toEqual([1, 0])
  })

  test('sites at equal distance are ordered by index, whatever the order of the list', () => {
    const sites = [site(7, 10, 20), site(3, 10, 20), site(5, 10, 20)]
    expect(orderOf(sites, 2).nearest(GENEVA)).toEqual([3, 5])
  })

  test('lists all sites if there are fewer than asked for', () => {
    expect(orderOf([US], 3).nearest(GENEVA)).toEqual([0])
    expect(orderOf([], 3).nearest(GENEVA)).toEqual([])
  })

  test('bias makes a site seem nearer or farther', () => {
    // Geneva is about 1,200 km from Ireland and 2,500 km from the site in Turkey.
    expect(orderOf([IE, { ...TR, bias: 60 }], 1).nearest(GENEVA)).toEqual([3])
    expect(orderOf([{ ...IE, bias: -60 }, TR], 1).nearest(GENEVA)).toEqual([3])
    expect(orderOf([{ ...IE, bias: -40 }, TR], 1).nearest(GENEVA)).toEqual([1])
  })

  test('the order equals a full sort by biased distance, then by index', async () => {
    const sites = fc.array(
      fc.record({
        latitude: fc.integer({ min: -90, max: 90 }),
        longitude: fc.integer({ min: -180, max: 180 }),
        bias: fc.integer({ min: -99, max: 99 }),
      }),
      { maxLength: 12 },
    )
    await fc.assert(
      fc.property(sites, fc.integer({ min: 1, max: 5 }), (drawn, preferred) => {
        const placed = drawn.map((site, index) => ({ ...site, index }))
        const far = (site: PlacedSite) => greatCircleKm(PERTH, site) * biasFactor(site.bias)
        const sorted = [...placed].sort((a, b) => far(a) - far(b) || a.index - b.index).map(({ index }) => index)
        expect(orderOf(placed, preferred).nearest(PERTH)).toEqual(sorted.slice(0, preferred))
      }),
    )
  })
})

describe('of several groups', () => {
  test('lists the nearest sites of each group, in one common order', () => {
    const groups = [[US.index, IE.index], [SG.index, TR.index], [IE.index]]
    expect(orderOf([US, IE, SG, TR], 1, groups).nearest(GENEVA)).toEqual([IE.index, TR.index])
    expect(orderOf([US, IE, SG, TR], 2, groups).nearest(GENEVA)).toEqual([IE.index, TR.index, US.index, SG.index])
  })

  test('leaves out sites without a group or without coordinates', () => {
    expect(orderOf([US, IE, SG], 3, [[SG.index, 99]]).nearest(GENEVA)).toEqual([SG.index])
    expect(orderOf([US, IE], 3, []).nearest(GENEVA)).toEqual([])
  })

  test('a class lists the same sites in the same order as it would for each group alone', async () => {
    const all = [US, IE, SG, TR, BR]
    const group = fc.subarray(all.map(({ index }) => index))
    await fc.assert(
      fc.property(fc.array(group, { maxLength: 3 }), fc.integer({ min: 1, max: 3 }), (groups, preferred) => {
        const listed = orderOf(all, preferred, groups).nearest(PERTH)
        const order = orderOf(all, 5).nearest(PERTH)
        const wanted = groups.flatMap((group) => order.filter((index) => group.includes(index)).slice(0, preferred))
        expect(listed).toEqual(order.filter((index) => wanted.includes(index)))
      }),
    )
  })
})

test.each([
  [0, 1],
  [50, 0.5],
  [99, 0.01],
  [-50, 2],
  [-99, 100],
])('a bias of %d multiplies distances by %d', (bias, factor) => {
  expect(biasFactor(bias)).toBeCloseTo(factor, 9)
})
