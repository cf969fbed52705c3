import type { TransitionBody } from '@windrose/api'
import { incidentAt, second } from '../../../api/src/testing/incident.ts'
import { listChanges } from './changes.ts'

function turn(sequence: number, endpoint: string, to: 'up' | 'down', at: number): TransitionBody {
  return { sequence, endpoint, from: to === 'up' ? 'down' : 'up', to, at: second(at), reason: 'refused' }
}

const tell = (...[happened]: Parameters<typeof listChanges>): readonly string[] =>
  listChanges(happened).map(({ subject, text }) => `${subject} ${text}`)

test('endpoints of a site that change together are one line, and a later change is another', () => {
  const transitions = [
    turn(4, 'web/fra/1', 'up', 40),
    turn(3, 'web/iad/3', 'down', 15),
    turn(2, 'web/fra/2', 'down', 15),
    turn(1, 'web/fra/1', 'down', 14),
    { ...turn(0, 'web/fra/1', 'up', 1), from: 'unknown' as const },
  ]
  expect(tell({ transitions, actions: [], incidents: [] })).toEqual([
    'web/fra/1 is up: refused',
    'web/iad/3 is down: refused',
    '2 endpoints at fra are down: refused',
  ])
})

test('an outage of a site is listed once, from the first failed check until the site is back', () => {
  const transitions = [turn(1, 'web/fra/1', 'down', 14)]
  expect(tell({ transitions, actions: [], incidents: [incidentAt('fra', { upAt: second(90) })] })).toEqual([
    'fra is back',
    'Cached answers with fra have expired',
    'fra is down for web: no answer in 2 s',
    'fra fails its first check',
  ])
  const removed = incidentAt('fra', { upAt: second(90), isRemoved: true })
  expect(tell({ transitions, actions: [], incidents: [removed] })[0]).toBe('fra was removed from the configuration')
})
