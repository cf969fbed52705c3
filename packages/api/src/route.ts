import type { Role } from '@windrose/system'
import type * as z from 'zod'

/** All that the server, its clients and the OpenAPI document know about a route. */
export interface RouteSpec {
  readonly summary: string
  /** The role that a caller needs; undefined if anyone may call. */
  readonly role: Role | undefined
  /**
   * What a POST, PUT or DELETE changes. Without it, the route is closed to callers that are limited to a team, sites or services.
   * `team` is the files or receivers of the team in the path. For `services` and `names`, the handler passes them to `refuseExcess` before it
   * changes anything.
   */
  readonly touches?: 'nothing' | 'team' | 'services' | 'names'
  /**
   * Fields that are not in the path come from the query of GET and DELETE, and from the body of POST and PUT. The description of a
   * field says what is expected. It is used in the OpenAPI document, and in the error for an invalid value.
   */
  readonly input?: z.ZodObject
  /** The fields of a POST or PUT that come from the query. */
  readonly inQuery?: readonly string[]
  readonly output: LazySchema
  /** The media type of the response; default: JSON. */
  readonly type?: string
  /** The possible statuses of a success; default: 200. */
  readonly statuses?: readonly number[]
  /** Possible error statuses, besides those of every request. */
  readonly errors?: readonly number[]
  /** The largest body, if the usual limit of the server is too low. */
  readonly maxBodyKib?: number
  /** The most JSON values in a body, if the usual limit of the server is too low. */
  readonly maxBodyValues?: number
  /** A lower limit of concurrent requests that also applies. With `none`, not even the limit of every caller applies. */
  readonly quota?: 'streams' | 'uploads' | 'listings' | 'none'
}

/** Routes by method and path. The last parameter of a path may contain slashes. */
export type RouteTable = Readonly<Record<`${Method} /${string}`, RouteSpec>>

/** The methods of HTTP that routes use. */
export type Method = 'GET' | 'POST' | 'PUT' | 'DELETE'

/**
 * A function that builds the schema of a response. Only the OpenAPI document and tests need its value. Building all of them would add 24 ms
 * and 1.5 MB to the start of a server.
 */
export type LazySchema = () => z.ZodType

/** The type of a response, with read-only fields. */
export type BodyOf<Schema extends LazySchema> = DeepReadonly<z.output<ReturnType<Schema>>>

/** The type of a request as a client writes it; fields with defaults are optional. */
export type RequestOf<Schema extends z.ZodType> = DeepReadonly<z.input<Schema>>

/** A type with read-only fields at every level. */
export type DeepReadonly<T> = { readonly [Key in keyof T]: DeepReadonly<T[Key]> }

/** The components of the OpenAPI document, by name. `named` adds to them. */
export const NAMED_SCHEMAS = new Map<string, LazySchema>()

/** Gives a schema a name in the OpenAPI document. It is built once, because the document recognizes it by its identity. */
export function named<Schema extends z.ZodType>(name: string, build: () => Schema): () => Schema {
  let schema: Schema | undefined
  const get = (): Schema => (schema ??= build())
  NAMED_SCHEMAS.set(name, get)
  return get
}
