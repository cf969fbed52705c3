import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { openApi } from '@windrose/server/testing/control-api'
import { openFixture } from '@windrose/server/testing/server'
import type { FastifyInstance } from 'fastify'

test('the OpenAPI document has exactly the routes of the server, except the pages', async () => {
  const served = new Set<string>()
  const watch = (message: unknown): void => {
    const { fastify } = message as { fastify: FastifyInstance }
    fastify.addHook('onRoute', ({ method, url }) => {
      if (method !== 'HEAD' && url !== '/' && !url.startsWith('/assets/'))
        served.add(`${method} ${url.replace(/:\w+|\*/g, '{}')}`)
    })
  }
  subscribe('fastify.initialization', watch)
  const server = await openFixture()
  const api = await openApi(server)
  unsubscribe('fastify.initialization', watch)
  const { openapi, paths } = (await api.get('/api/v1/openapi.json')).json()
  expect(openapi).toBe('3.1.0')
  const documented = Object.entries<object>(paths).flatMap(([path, operations]) =>
    Object.keys(operations).map((method) => `${method.toUpperCase()} ${path.replace(/\{\w+\}/g, '{}')}`),
  )
  expect([...served].sort()).toEqual(documented.sort())
  await api.close()
  await server.close()
})
