import { CLASS_COUNTS_MAX, ClassCounts } from './class-counts.ts'

test('above the limit, the smallest counts go', () => {
  const counts = new ClassCounts()
  for (let i = 1; i <= CLASS_COUNTS_MAX + 5; i++) counts.add('web', 'map', i, i)
  counts.fade(0)
  const { classes } = counts.of('web')!
  expect([classes.length, classes[0]]).toEqual([CLASS_COUNTS_MAX, [6, 6]])
})
