import * as z from 'zod'
import { hasBody } from './client.ts'
import { EARLY_HEADERS } from './early-headers.ts'
import { NAMED_SCHEMAS, type RouteSpec } from './route.ts'
import { ROUTES } from './routes.ts'

type Json = Readonly<Record<string, unknown>>

/** The OpenAPI 3.1 document of the control API. */
export function composeOpenApi(version: string): Json {
  const named = z.registry<{ id: string }>()
  for (const [id, build] of NAMED_SCHEMAS) named.add(build(), { id })
  const { schemas } = z.toJSONSchema(named, { ...OPTIONS, uri: schemaUri })
  for (const schema of Object.values(schemas)) delete schema.$id
  const paths: Record<string, Json> = {}
  for (const [key, route] of Object.entries<RouteSpec>(ROUTES)) {
    const [method = '', path = ''] = key.split(' ')
    const output = route.output()
    const id = named.get(output)?.id
    const answer = id === undefined ? z.toJSONSchema(output, OPTIONS) : { $ref: schemaUri(id) }
    const role =
      route.role === undefined || (method === 'GET' && route.role === 'read')
        ? {}
        : { description: `Needs the role ${route.role}.` }
    const operation = {
      summary: route.summary,
      ...role,
      ...describeRequest(method, path, route),
      ...describeAnswers(method, route, answer),
    }
    paths[path] = { ...paths[path], [method.toLowerCase()]: operation }
  }
  const token = {
    type: 'http',
    scheme: 'bearer',
    description: 'the token in state_dir, or one created with "windrose keys token"',
  }
  const description =
    `With the header "Prefer: ${EARLY_HEADERS}", any slow request gets status 202 and line feeds. ` +
    'A line with its true status follows, and then its body.'
  const info = { title: 'windrose control API', description, version }
  return { openapi: '3.1.0', info, paths, components: { schemas, securitySchemes: { token } } }
}

function schemaUri(id: string): string {
  return `#/components/schemas/${id}`
}

const OPTIONS: z.core.ToJSONSchemaParams = {
  target: 'openapi-3.1',
  unrepresentable: 'any',
  // Allow unknown fields, because a later version of the server may return more.
  override: ({ jsonSchema }) => {
    if (jsonSchema.additionalProperties === false) delete jsonSchema.additionalProperties
  },
}

function describeRequest(method: string, path: string, { input, inQuery = [] }: RouteSpec): Json {
  if (input === undefined) return {}
  const { properties = {}, required = [] } = z.toJSONSchema(input, { io: 'input' })
  const isInPath = (name: string): boolean => path.includes(`{${name}}`)
  const isInBody = (name: string): boolean => hasBody(method) && !isInPath(name) && !inQuery.includes(name)
  const parameters = Object.entries(properties).flatMap(([name, schema]) =>
    isInBody(name) ? [] : [{ name, in: isInPath(name) ? 'path' : 'query', required: required.includes(name), schema }],
  )
  const sent = Object.entries(properties).filter(([name]) => isInBody(name))
  if (sent.length === 0) return { parameters }
  const schema = { type: 'object', properties: Object.fromEntries(sent), required: required.filter(isInBody) }
  return { parameters, requestBody: { required: true, content: { 'application/json': { schema } } } }
}

function describeAnswers(
  method: string,
  { role, output, type = 'application/json', statuses = [200], errors = [] }: RouteSpec,
  schema: Json,
): Json {
  const needsRole = role !== undefined
  const done = { description: 'Success', ...(output() instanceof z.ZodVoid ? {} : { content: { [type]: { schema } } }) }
  const possible = [400, ...(needsRole ? [401] : []), 403, ...errors, ...(hasBody(method) ? [413, 415] : []), 500]
  const problem = { 'application/problem+json': { schema: { $ref: schemaUri('ErrorBody') } } }
  const responses = [
    ...possible.map((status) => [status, { description: ERRORS[status], content: problem }]),
    ...statuses.map((status) => [status, done]),
  ]
  // On this machine reading needs no token.
  const security = [...(method === 'GET' && role === 'read' ? [{}] : []), { token: [] }]
  return { ...(needsRole ? { security } : {}), responses: Object.fromEntries(responses) }
}

/** Descriptions of the error statuses. */
const ERRORS: Readonly<Record<number, string>> = {
  400: 'Invalid request',
  401: 'Missing or invalid token',
  403: 'Invalid Host or Origin header, or the token lacks the required role',
  404: 'Not found',
  409: 'Not possible in the present state',
  413: 'The body is too large',
  415: 'The body is not JSON',
  422: 'The configuration has errors; the previous one stays active',
  429: 'A limit is reached',
  500: 'Internal error; see the log of the server',
  503: 'Temporarily unavailable',
}
