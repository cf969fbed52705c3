import { regionShapes } from './region-shapes.ts'

const at = (longitude: number, site: string) => ({ latitude: 0, longitude, site })
const spanOf = (path: string) => {
  const xs = [...path.matchAll(/[ML](-?\d+)/g)].map(([, x]) => Number(x))
  return [Math.min(...xs), Math.max(...xs)]
}

test('the border of two regions is halfway between their points, and regions with one key share a path', () => {
  const shapes = regionShapes([at(-120, 'west'), at(-100, 'west'), at(-80, 'east')], ({ site }) => site, 360)
  expect(shapes.map(({ region, path }) => [region.site, ...spanOf(path)])).toEqual([
    ['west', 0, 90],
    ['east', 90, 360],
  ])
})

test('two regions at the same point both get a shape', () => {
  const shapes = regionShapes([at(0, 'a'), at(0, 'b')], ({ site }) => site, 360)
  expect(shapes.map(({ path }) => spanOf(path))).toEqual([
    [0, 360],
    [0, 360],
  ])
})
