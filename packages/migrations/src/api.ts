import { type Fields, isFields } from './fields.ts'
import { FAILBACK_AUTHOR, heldPools } from './response-fields.ts'

export { addEarlierFields, EARLIER_FIELDS, ROUTES_WITH_EARLIER_FIELDS, withEarlierFields } from './response-fields.ts'

/** A route that is gone, as a call of one of today's. */
export interface EarlierRoute {
  readonly path: string
  readonly summary: string
  /** Today's route: method and path. Its role is needed, and its errors apply. */
  readonly today: 'GET /api/v1/explain' | 'DELETE /api/v1/overrides/{target}'
  /** The fields of the body, all of them texts. */
  readonly fields: readonly string[]
  /** Today's parameters for a body. */
  readonly ask: (body: Fields) => { readonly parameters: Fields } | { readonly problem: string }
  /** The response, if it is not today's. `overrides` gives those in force, as the API prints them. */
  readonly answer?: {
    readonly schema: Fields
    readonly make: (body: Fields, overrides: () => Promise<readonly Fields[]>) => Promise<Fields>
  }
}

const TEXT = { type: 'string' }
const HELD = { type: 'array', items: { type: 'object', properties: { pool: TEXT, until: { type: 'null' } } } }

/** All were POST. */
export const EARLIER_ROUTES: readonly EarlierRoute[] = [
  {
    path: '/api/v1/explain',
    summary: 'What a client, or all clients of an area, are answered, and why',
    today: 'GET /api/v1/explain',
    fields: ['name', 'type', 'client', 'resolver', 'classes'],
    ask: (parameters) => ({ parameters }),
  },
  {
    path: '/api/v1/failback',
    summary: 'Return traffic to a pool with manual failback',
    today: 'DELETE /api/v1/overrides/{target}',
    fields: ['pool', 'author'],
    ask: ({ pool, author = '' }) =>
      typeof pool === 'string' && /^[^/\s]+\/[^/\s]+$/.test(pool)
        ? { parameters: { target: pool, author: FAILBACK_AUTHOR, by: author } }
        : { problem: 'invalid pool: expected SERVICE/SITE' },
    answer: {
      schema: { type: 'object', properties: { pool: TEXT, held: HELD } },
      make: async ({ pool }, overrides) => ({ pool, held: heldPools(await overrides()) }),
    },
  },
]

/** Today's parameters for the body of a request to an earlier route. */
export function readEarlierRequest(route: EarlierRoute, body: unknown): ReturnType<EarlierRoute['ask']> {
  return isFields(body) ? route.ask(body) : { problem: `expected a JSON object with ${route.fields.join(', ')}` }
}
