import { checkOptions } from './check-options.ts'

const check = (options) =>
  checkOptions({ rounds: '15', slice: '500', soak: '600', changes: '100', write: false, ...options }, ['cost', 'cold'])

test.each([
  [{ write: true, against: 'other' }, 'cannot use --write with --against'],
  [{ only: 'cold,cots' }, 'there is no suite "cots"'],
  [{ shapes: 'small,huge' }, 'there is no shape "huge"'],
  [{ rounds: 'many' }, 'invalid --rounds "many"'],
  [{ soak: '0' }, 'invalid --soak "0"'],
])('the benchmark refuses %j', (options, message) => {
  expect(check(options)).toContain(message)
})

test.each([{ write: true }, { only: 'cold,cost', against: 'other' }])('the benchmark accepts %j', (options) => {
  expect(check(options)).toBeUndefined()
})
