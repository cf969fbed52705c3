import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as z from 'zod'
import { named, type RouteSpec } from './route.ts'
import { ROUTES } from './routes.ts'

test.each(Object.entries<RouteSpec>(ROUTES))(
  'the input of %s has every field that its path or its query names',
  (key, { input, inQuery = [] }) => {
    const inPath = [...key.matchAll(/\{(\w+)\}/g)].map(([, name]) => name)
    expect(Object.keys(input?.shape ?? {})).toEqual(expect.arrayContaining([...inPath, ...inQuery]))
  },
)

test('a named schema is built when it is first needed, and only once', () => {
  const build = jest.fn(() => z.string())
  const schema = named('ExampleBody', build)
  expect(build).not.toHaveBeenCalled()
  expect(schema()).toBe(schema())
})

test('the client imports only types, so that its users load no schemas', () => {
  expect(readFileSync(join(__dirname, 'client.ts'), 'utf8')).not.toMatch(/^import (?!type )/m)
})
