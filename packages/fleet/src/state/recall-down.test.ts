import { createTargetList, TargetState } from '@windrose/health'
import { presentMemory } from './recall-down.ts'

test('a server that stops just after a recovery does not take the endpoint down again at its start', () => {
  const list = createTargetList(['dead', 'recovered'])
  const prober = {
    memory: () => ({ down: ['dead', 'recovered', 'of a source'] }),
    states: ({ ids }) => Uint8Array.from(ids, (id) => (id === 'dead' ? TargetState.down : TargetState.up)),
  }
  expect(presentMemory(prober, list).down).toEqual(['dead', 'of a source'])
})
