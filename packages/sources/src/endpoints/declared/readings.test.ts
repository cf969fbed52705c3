import { mergeReadings } from './readings.ts'

const reading = (text) => [...text].map((host) => ({ address: `192.0.2.${host}` }))

test.each([
  ['two of three outvote one', ['12', '12', '3'], '12'],
  ['of two, both count', ['12', '23'], '123'],
  ['empty answers have no vote', ['', '', '1'], '1'],
  ['without a majority, all count', ['1', '2', '3'], '123'],
  ['all are empty', ['', ''], ''],
])('readings of an SRV name: %s', (_, readings, list) => {
  expect(mergeReadings(readings.map(reading))).toEqual(reading(list))
})

test('the middle weight counts, whichever server counts', () => {
  const readings = [9, 2, 4].map((weight) => [{ address: '192.0.2.1', weight }])
  expect([mergeReadings(readings), mergeReadings(readings.toReversed())]).toEqual([readings[2], readings[2]])
})

test('standby endpoints are voted on too, and never stand in for a first priority without a majority', () => {
  const standby = (text) => reading(text).map((endpoint) => ({ ...endpoint, standby: true }))
  const readings = [
    ['1', '89'],
    ['2', '9'],
    ['3', '9'],
  ].map(([first, later]) => [...reading(first), ...standby(later)])
  expect(mergeReadings(readings)).toEqual([...reading('123'), ...standby('9')])
})
