import { followDestinations } from './destinations.ts'

/** Each step is a time in seconds, a site, and its share. */
function play(...steps) {
  const periods = steps.reduce(
    (known, [seconds, to, share = 0.5]) =>
      followDestinations(known, { from: 1000 * seconds, by: 'queries', units: 9, moved: [{ to, share }] }),
    [],
  )
  return periods.map(({ from, to, moved: [move] }) => `${from / 1000}-${to ? to / 1000 : ''} ${move.to} ${move.share}`)
}

test('a new period begins when clients get another site or a clearly different share, but not when the shares drift', () => {
  expect(play([0, 'iad'], [10, 'iad', 0.52], [20, 'iad', 0.7], [30, 'sin'])).toEqual([
    '0-20 iad 0.5',
    '20-30 iad 0.7',
    '30- sin 0.5',
  ])
})

test('a destination that lasts only a moment makes no period', () => {
  expect(play([0, 'iad'], [10, 'ams'], [11, 'sin'])).toEqual(['0-10 iad 0.5', '10- sin 0.5'])
  expect(play([0, 'iad'], [10, 'ams'], [11, 'iad'])).toEqual(['0- iad 0.5'])
})

test('a service whose clients keep moving keeps its longest periods and the present one', () => {
  const periods = play(...Array.from({ length: 40 }, (_, i) => [5 * i + (i > 3 ? 900 : 0), `s${i}`]))
  expect([periods.length, periods[0], periods.at(-1)]).toEqual([20, '15-920 s3 0.5', '1095- s39 0.5'])
})
