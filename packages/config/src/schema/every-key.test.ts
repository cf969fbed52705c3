import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { readWritten } from '../testing/written-configuration.ts'

const SCHEMA = JSON.parse(readFileSync(join(__dirname, '../../schema/windrose.schema.json'), 'utf8'))

const resolve = (schema) =>
  schema.$ref
    ? resolve(
        schema.$ref
          .split('/')
          .slice(1)
          .reduce((part, key) => part[key], SCHEMA),
      )
    : schema
const formsOf = (schema) => (resolve(schema).anyOf ?? resolve(schema).oneOf)?.flatMap(formsOf) ?? [resolve(schema)]

/** Sample values: most keys accept at least one of them. */
const TEXTS = [
  '7s',
  'other',
  '/other',
  '192.0.2.77',
  '10.7.0.0/16',
  '127.0.0.1:5377',
  '0a0b',
  'FR',
  'http://127.0.0.1/',
]

/** Values to try for a key, without those of deeper maps. */
function valuesOf(schema) {
  return formsOf(schema).flatMap((form) => {
    if (form.enum ?? form.const !== undefined) return form.enum ?? [form.const]
    if (form.type === 'boolean') return [true, false]
    if (form.type === 'integer') return [3, 7, 777]
    if (form.type === 'number') return [0.25]
    if (form.type === 'string') return TEXTS
    return form.type === 'array' && form.items ? valuesOf(form.items).map((value) => [value]) : []
  })
}

/** Every key that the schema accepts in the maps of a document, and in new maps below them, with values to try. */
function keysOf(schema, value, path = []) {
  return formsOf(schema).flatMap((form) => {
    if (Array.isArray(value))
      return form.items ? value.flatMap((element, i) => keysOf(form.items, element, [...path, i])) : []
    if (typeof (value ?? {}) !== 'object' || form.type !== 'object') return []
    const named = Object.keys(form.properties ?? {}).length === 0 && typeof form.additionalProperties === 'object'
    if (named)
      return Object.entries(value ?? {}).flatMap(([key, member]) =>
        keysOf(form.additionalProperties, member, [...path, key]),
      )
    if (Object.keys(value ?? {}).some((key) => !(key in (form.properties ?? {})))) return []
    return Object.entries(form.properties ?? {}).flatMap(([key, inner]) => [
      ...(value?.[key] === undefined ? [{ path: [...path, key], values: valuesOf(inner) }] : []),
      ...(path.length < 5 ? keysOf(inner, value?.[key], [...path, key]) : []),
    ])
  })
}

function withValue(document, [key, ...rest], value) {
  const inner = rest.length === 0 ? value : withValue(document?.[key], rest, value)
  return Array.isArray(document) ? document.with(key, inner) : { ...document, [key]: inner }
}

/** What a configuration does and what `check` reports for it, without the names of its folder and revision. */
async function effectOf(document) {
  const { configuration, problems } = await readWritten(JSON.stringify(document))
  const effect = [{ ...configuration, revision: '' }, problems.map(({ message }) => message)]
  const text = JSON.stringify(effect, (_, value) =>
    value instanceof RegExp || value === Infinity ? `${value}` : value,
  )
  return text.replace(/windrose-config-\w+/g, '')
}

/** The keys below `section` that are accepted, but change nothing with any value. */
async function idleKeys(document, section) {
  const before = await effectOf(document)
  const idle = []
  const keys = keysOf(SCHEMA, document).filter(
    ({ path, values }) => path.join('.').startsWith(section) && values.length > 0,
  )
  expect(keys.length).toBeGreaterThan(3)
  for (const { path, values } of keys) {
    let isIdle = true
    for (const value of values) isIdle &&= (await effectOf(withValue(document, path, value))) === before
    if (isIdle) idle.push(path.join('.'))
  }
  return idle
}

const BASE = {
  geo: { databases: [join(__dirname, '../../../../geo-data/test.mmdb')] },
  health: { local_dir: 'local' },
  sites: { fra: { country: 'DE' }, iad: { country: 'US' } },
  services: {
    web: { policy: 'failover', pools: { fra: [{ address: '192.0.2.1' }], iad: { endpoints: ['192.0.2.2'] } } },
  },
}
const NEEDED = {
  tcp: { port: 1 },
  tls: { port: 1 },
  grpc: { port: 1 },
  dns: { qname: 'a.example' },
  command: { command: ['x'] },
}

test.each(SCHEMA.properties.checks.additionalProperties.properties.type.enum)(
  'every key of a %s check changes it, or is refused',
  async (type) => {
    const document = withValue(
      { ...BASE, checks: { c: { type, ...NEEDED[type] } } },
      ['services', 'web', 'checks'],
      ['c'],
    )
    expect(await idleKeys(document, 'checks')).toEqual([])
  },
)

test.each(['sites', 'services', 'server', 'health', 'control'])(
  'every key in %s changes the configuration, or gets a message',
  async (section) => {
    const outer = { policy: 'failover', pools: { fra: { service: 'web/fra' }, iad: { service: 'web/iad' } } }
    expect(await idleKeys(withValue(BASE, ['services', 'outer'], outer), section)).toEqual([])
  },
)
