import { computeSiteLoad, type LoadReport } from './site-figure.ts'

const figure = (value: number): LoadReport => ({ isDown: false, load: { figure: value } })
const down: LoadReport = { isDown: true }
const silent: LoadReport = { isDown: false, load: { problem: 'no header X-Load' } }

function read(combine: 'sum' | 'mean' | 'max', reports: Readonly<Record<string, readonly LoadReport[]>>) {
  const targets = Object.keys(reports).map((id) => ({ id, family: id.split(' ')[0]! }))
  return computeSiteLoad(combine, targets, (id) => reports[id]!)
}

test.each([
  ['the sum of its endpoints', 'sum', 60],
  ['their mean', 'mean', 30],
  ['the largest of them', 'max', 40],
] as const)('a site has %s', (_, combine, expected) => {
  expect(read(combine, { 'ipv4 a': [figure(20)], 'ipv4 b': [figure(40)] })).toEqual({ figure: expected })
})

test('of several peers the median counts', () => {
  expect(read('sum', { 'ipv4 a': [figure(20), figure(9000), figure(21)] })).toEqual({ figure: 21 })
})

test('an endpoint that is up but reports no load counts with the average, one that is down does not count', () => {
  expect(read('sum', { 'ipv4 a': [figure(20)], 'ipv4 b': [silent], 'ipv4 c': [down] })).toEqual({ figure: 40 })
})

test('machines with an address of each family count once', () => {
  expect(read('sum', { 'ipv4 a': [figure(20)], 'ipv4 b': [figure(30)], 'ipv6 a': [figure(20)] })).toEqual({
    figure: 50,
  })
})

test('says why the load is unknown', () => {
  expect(read('sum', { 'ipv4 a': [silent] })).toEqual({ problem: 'no header X-Load' })
  expect(read('sum', { 'ipv4 a': [down] })).toEqual({ problem: 'no endpoint reports it' })
})
