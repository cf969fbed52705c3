import { findCrowd, placeLabels } from './place-labels.ts'

test('labels do not overlap anything, and an area without room for them is enlarged', () => {
  const alone = { name: 'sin', x: 700, y: 250 }
  const pair = [
    { name: 'lhr', x: 470, y: 90 },
    { name: 'ams', x: 482, y: 90 },
  ]
  expect([...placeLabels([...pair, alone], 1)]).toEqual([
    ['lhr', 'left'],
    ['ams', 'right'],
    ['sin', 'right'],
  ])
  expect(findCrowd([...pair, alone], 1, 80)).toBeUndefined()
  const crowd = Array.from({ length: 9 }, (_, i) => ({
    name: `s${i}`,
    x: 470 + 8 * (i % 3),
    y: 90 + 8 * Math.floor(i / 3),
  }))
  expect(findCrowd([alone, ...crowd], 1, 80)).toEqual({ left: 470, right: 486, top: 90, bottom: 106 })
})

test('the name of a site that is down gets its room before the names around it', () => {
  const around = [-1, 1].flatMap((dx) => [-14, 0, 14].map((dy) => ({ name: `s${dx}${dy}`, x: 12 * dx, y: dy })))
  const sides = placeLabels([...around, { name: 'fra down', x: 0, y: 0, isUrgent: true }], 1)
  expect([sides.get('fra down'), sides.get('s10')]).toEqual(['right', undefined])
})
