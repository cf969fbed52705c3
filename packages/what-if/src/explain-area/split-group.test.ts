import { readPrefix } from '@windrose/ip'
import { splitGroup } from './split-group.ts'

test('a class is divided by a partial drain that takes no network of its longest range', () => {
  const ranges = ['17.0.0.0/22', '18.0.0.0/23', '19.0.0.0/23'].map((text) => readPrefix(text).prefix)
  const explainFor = ({ address }) => ({
    names: [
      { cohort: address[0] === 19 && address[2] === 1 ? { first: 0, share: 0.125 } : { first: 9, share: 0.875 } },
    ],
  })
  const portions = splitGroup({ units: { ipv4: 8, ipv6: 0 }, ranges }, explainFor)
  expect(portions.map(({ units }) => units.ipv4)).toEqual([7, 1])
})
