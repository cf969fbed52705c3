import { createTargetList, TargetState } from '@windrose/health'
import { dropOutdatedDown } from './recall-down.ts'

test('a lone server that stops just after a recovery does not take the endpoint down again at its start', () => {
  const list = createTargetList(['dead', 'recovered'])
  const verdicts = { memoryOf: (id) => ({ verdict: id === 'web/recovered' ? TargetState.up : TargetState.down }) }
  const index = { list, endpointsOf: list.ids.map((id) => [{ id: `web/${id}` }]) }
  const { down } = dropOutdatedDown({ down: ['dead', 'recovered', 'of a source'] }, index, verdicts)
  expect(down).toEqual(['dead', 'of a source'])
})
