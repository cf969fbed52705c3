import { readServerBody } from './server-body.ts'

test('a time that no Date can hold is dropped from the body of a server', () => {
  expect(readServerBody({ digestAt: 8.64e15 }).digestAt).toBe(8.64e15)
  expect(readServerBody({ digestAt: 1e300 }).digestAt).toBeUndefined()
})

test('early scores that are no percentages, or more than 1,000, are dropped from the body of a process', () => {
  const many = (length) => Object.fromEntries(Array.from({ length }, (_, i) => [i, 30]))
  expect(readServerBody({ early: many(1000) }).early).toEqual(many(1000))
  for (const early of [many(1001), { a: 101 }, { a: -1 }, { a: '1' }, 5])
    expect(readServerBody({ early }).early).toBeUndefined()
})

test('counts of samples are dropped if they are malformed, or more than 500', () => {
  const many = (length) => Object.fromEntries(Array.from({ length }, (_, i) => [`t${i}`, [3, 0.6]]))
  expect(readServerBody({ sampled: many(500) }).sampled).toEqual(many(500))
  for (const sampled of [many(501), { a: [1] }, { a: [1e300, 1] }])
    expect(readServerBody({ sampled }).sampled).toBeUndefined()
})
