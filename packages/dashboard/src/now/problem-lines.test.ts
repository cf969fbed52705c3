import { listHarms } from '../incident/harms.ts'
import { listProblemLines } from './problem-lines.ts'

const problems = [
  { level: 'error', kind: 'clock_wrong', subject: '' },
  { level: 'error', kind: 'requests_failing', subject: 'shop' },
  { level: 'error', kind: 'service_unhealthy', subject: 'pay in continent:EU', service: 'pay' },
  { level: 'warn', kind: 'pool_unreliable', subject: 'web/sin', service: 'web' },
  { level: 'warn', kind: 'witness_lost', subject: 'fra/ns1' },
]

function kindsWith(consequences: number[]) {
  const causes = [{ kind: 'site_lost', subject: 'fra', problems: consequences }]
  return listProblemLines({ problems, causes, notes: [{ kind: 'unreliable' }], config: {} }).map(({ kind }) => kind)
}

test('harm to users comes before an older error, and before a lost site that hurts nobody', () => {
  expect(kindsWith([4])).toEqual([
    'service_unhealthy',
    'requests_failing',
    'clock_wrong',
    'site_lost',
    'pool_unreliable',
    'unreliable',
  ])
})

test('a lost site takes the place of its worst consequence', () => {
  expect(kindsWith([4, 2]).slice(0, 2)).toEqual(['site_lost', 'requests_failing'])
})

test('a pool that clients have left harms no service', () => {
  expect(listHarms(problems).map(({ service }) => service)).toEqual(['pay', 'shop'])
})
