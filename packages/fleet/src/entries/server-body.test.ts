import { readServerBody } from './server-body.ts'

test('a time that no Date can hold is dropped from the body of a server', () => {
  expect(readServerBody({ digestAt: 8.64e15 }).digestAt).toBe(8.64e15)
  expect(readServerBody({ digestAt: 1e300 }).digestAt).toBeUndefined()
})
