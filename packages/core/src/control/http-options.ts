import type { FastifyServerOptions } from 'fastify'

const unused = (): never => {
  throw new Error('no route has a schema of Fastify')
}

/** Options of all HTTP servers. */
export const HTTP_OPTIONS: Pick<
  FastifyServerOptions,
  'logger' | 'forceCloseConnections' | 'requestTimeout' | 'schemaController'
> = {
  logger: false,
  forceCloseConnections: true,
  requestTimeout: 30_000,
  // Requests are checked by the schemas of @windrose/api. Fastify's own compilers would take time at each start.
  schemaController: { compilersFactory: { buildValidator: unused, buildSerializer: unused } },
}
