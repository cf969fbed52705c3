import { maxOf, minOf } from './extremes.ts'

test('finds the extremes of more numbers than a call takes arguments', () => {
  const numbers = Array.from({ length: 1_000_000 }, (_, i) => (i * 7) % 1_000_000)
  expect([minOf(numbers), maxOf(numbers)]).toEqual([0, 999_999])
})

test('an empty list has the extremes that Math gives it', () => {
  expect([minOf([]), maxOf([])]).toEqual([Math.min(), Math.max()])
})
