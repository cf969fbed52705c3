import { type Fields, isFields } from './fields.ts'

/** A field of a response that is gone, and how today's fields give it. */
export interface EarlierField {
  /** Its JSON Schema, whose description names today's field. */
  readonly schema: Fields
  readonly from: (body: Fields) => unknown
}

const field = (type: string | readonly string[], description: string, from: EarlierField['from']): EarlierField => ({
  schema: { type, description, deprecated: true },
  from,
})

/** By the name of the schema in the OpenAPI document. */
export const EARLIER_FIELDS: Readonly<Record<Schema, Readonly<Record<string, EarlierField>>>> = {
  EndpointBody: {
    real: field('string', 'use checks', ({ checks }) => checks),
    realReason: field('string', 'use reason', ({ reason }) => reason),
  },
  KnownAgentBody: {
    vote: field('boolean', 'always true: every vantage has a vote', () => true),
    ageSeconds: field(['number', 'null'], 'use heardSecondsAgo', ({ heardSecondsAgo }) => heardSecondsAgo),
  },
  StatusBody: {
    agent: field('object', 'use prober', earlierAgent),
    store: field('object', 'use stores', earlierStore),
    held: field('array', 'use overrides', ({ overrides }) => heldPools(listOf(overrides))),
  },
  TransitionBody: { vantage: field('null', 'always null: transitions are those of all vantages', () => null) },
  OverridesClearedBody: { override: field('object', 'use cleared', ({ cleared }) => listOf(cleared)[0]) },
}

type Schema = 'EndpointBody' | 'KnownAgentBody' | 'StatusBody' | 'TransitionBody' | 'OverridesClearedBody'

/** Where these schemas stand in the response of a route: in the list under a key, or with the empty key as the response itself. */
const PLACES: Readonly<Record<string, Readonly<Record<string, Schema>>>> = {
  'GET /api/v1/status': { '': 'StatusBody', endpoints: 'EndpointBody', agents: 'KnownAgentBody' },
  'GET /api/v1/transitions': { transitions: 'TransitionBody' },
  'DELETE /api/v1/overrides/{target}': { '': 'OverridesClearedBody' },
}

/** The routes whose responses have earlier fields. */
export const ROUTES_WITH_EARLIER_FIELDS: readonly string[] = Object.keys(PLACES)

/** A successful response of a route, with the fields of release 8ff3baa beside today's. */
export function withEarlierFields<Body>(route: string, body: Body): Body {
  if (!isFields(body) || PLACES[route] === undefined) return body
  const whole: Fields = { ...body }
  for (const [key, schema] of Object.entries(PLACES[route])) {
    if (key === '') addEarlierFields(schema, whole)
    else if (key in body) whole[key] = listOf(body[key]).map((one) => addEarlierFields(schema, { ...one }))
  }
  return whole as Body
}

/** Adds the fields of release 8ff3baa to one object of a response, and returns it. */
export function addEarlierFields(schema: Schema, body: object): Fields {
  const whole = body as Fields
  for (const [name, { from }] of FIELD_LISTS.get(schema)!) whole[name] = from(whole)
  return whole
}

/** A status has these fields for each of up to 100,000 endpoints. */
const FIELD_LISTS = new Map(Object.entries(EARLIER_FIELDS).map(([schema, fields]) => [schema, Object.entries(fields)]))

/** The author of the drain that keeps a pool with manual failback out of service. */
export const FAILBACK_AUTHOR = 'windrose'

/** The pools that wait for a manual failback, from overrides as the API prints them. */
export function heldPools(overrides: readonly Fields[]): readonly Fields[] {
  const held = overrides.filter(({ kind, author }) => kind === 'pool' && author === FAILBACK_AUTHOR)
  return held.map(({ target }) => ({ pool: target, until: null }))
}

function earlierAgent({ prober, servers }: Fields): Fields {
  const { name, vantage } = listOf(servers)[0]!
  const { checks } = prober as Fields
  return { name, vantage, ...withCamelCase(prober as Fields), checks: listOf(checks).map(withCamelCase) }
}

function withCamelCase(counts: Fields): Fields {
  const skipped = Object.entries(counts['skipped'] as Fields).map(([reason, count]) => [
    reason.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
    count,
  ])
  return { ...counts, skipped: Object.fromEntries(skipped) }
}

/** Any one store is enough, so one that is up stands for all. */
function earlierStore({ stores, now, startedAt }: Fields): Fields {
  const store = listOf(stores).find(({ up }) => up) ?? listOf(stores)[0]
  if (store === undefined) return { kind: 'memory', up: true, since: startedAt, reason: '', ageSeconds: 0 }
  const { up, since, reason } = store
  const ageSeconds = up ? 0 : Math.round((Date.parse(`${now}`) - Date.parse(`${since}`)) / 1000)
  return { kind: 'redis', up, since, reason, ageSeconds }
}

function listOf(value: unknown): readonly Fields[] {
  return value as readonly Fields[]
}
