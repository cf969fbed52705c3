import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { RESTART_RULES } from '@windrose/snapshot/reload/restart-keys'
import * as z from 'zod'
import { jsonSchemaOf } from '../schema/allowed-keys.ts'
import { configurationSchema } from '../schema/settings.ts'
import { teamFileSchema } from '../schema/team.ts'
import { listSchemaKeys } from '../testing/schema-keys.ts'
import { formatType } from './format-type.ts'
import { configurationJsonSchema } from './json-schema.ts'
import { listConfigKeys } from './list-keys.ts'

interface Node {
  readonly description?: string
  readonly not?: unknown
  readonly properties?: Readonly<Record<string, Node>>
  readonly additionalProperties?: Node | false
  readonly items?: Node
  readonly anyOf?: readonly Node[]
}

describe('the JSON Schema', () => {
  test('the JSON Schema in the repository is current: if not, run npm run reference', () => {
    const file = join(__dirname, '../../schema/windrose.schema.json')
    expect(JSON.parse(readFileSync(file, 'utf8'))).toEqual(configurationJsonSchema())
  })

  test('every key has a description, because the schema is the reference', () => {
    const undescribed: string[] = []
    visit(configurationJsonSchema() as Node, '', (path, node) => {
      if (node.not === undefined && node.description === undefined) undescribed.push(path)
    })
    expect(undescribed).toEqual([])
  })

  test('mappings with fixed keys refuse other keys', () => {
    const open: string[] = []
    visit(configurationJsonSchema() as Node, '', (path, node) => {
      for (const each of [node, ...(node.anyOf ?? [])]) {
        if (each.properties !== undefined && each.additionalProperties !== false) open.push(path)
      }
    })
    expect(open).toEqual([])
  })
})

describe('the reference of the keys', () => {
  const page = readFileSync(join(__dirname, '../../../../docs/configuration-keys.md'), 'utf8')
  const keys = listConfigKeys(jsonSchemaOf(configurationSchema))
  const entryOf = (path: string) => page.split(/^#+ /m).find((entry) => entry.startsWith(`\`${path}\`\n`))
  const unstated = (schema: z.ZodType) =>
    listConfigKeys(jsonSchemaOf(schema)).flatMap(({ path, isRequired, defaultText }) =>
      isRequired || defaultText ? [] : path,
    )

  test('every optional key states its default: end its description with "Default: none." or the default', () => {
    expect([...unstated(configurationSchema), ...unstated(teamFileSchema)]).toEqual([])
  })

  test('an optional key that does not state its default is found, also within a list', () => {
    const item = z.object({
      needed: z.string(),
      filled: z.string().prefault('a'),
      stated: z.string().optional().describe('A text. Default: none.'),
      silent: z.string().optional().describe('A text.'),
    })
    expect(unstated(z.object({ items: z.array(item) }))).toEqual(['items[].silent'])
  })

  test('a type that the page does not define is refused', () => {
    expect(() => formatType({ type: 'string', title: 'colour' }, {})).toThrow('unknown type "colour"')
  })

  test('the reference has the description of every key that the schema accepts', () => {
    const listed = new Set(keys.map(({ node }) => node.description))
    const named = [...listSchemaKeys()].filter(([key]) => !key.endsWith('*'))
    expect(named.length).toBeGreaterThan(200)
    expect(
      named.filter(([, ways]) => ways.some((way) => !listed.has(way.at(-1)!.value.description))).map(([key]) => key),
    ).toEqual([])
  })

  test('no two headings of the reference have the same anchor', () => {
    const anchors = page.match(/(?<=^#+ ).+/gm)!.map((heading) => heading.toLowerCase().replace(/[^\w -]/g, ''))
    expect(anchors.filter((anchor, i) => anchors.indexOf(anchor) !== i)).toEqual([])
  })

  test('every key that needs a restart is a key of the schema', () => {
    expect(RESTART_RULES.map((rule) => rule.key).filter((path) => entryOf(path) === undefined)).toEqual([])
  })

  test.each([
    ['checks.*.port', '`6379` for `redis`'],
    ['checks.*.qname', '* Required\n* Types of check: `dns`'],
    ['checks.*.tls.ca', 'Types of check: `https`, `tls`, `tcp`'],
    ['checks.*.interval', 'Type: duration from 100ms to 1d\n* Default: `5s`'],
    ['step.nearest.bias', 'integer from -99 to 99'],
    ['server.query_log', 'Machine setting. A change needs: reload'],
    ['server.query_log.one_in', 'Default: `100`\n\n'],
    ['server.tcp', 'Machine setting. A change needs: **restart**'],
    ['health.vantage', 'Machine setting. A change needs: **restart**'],
    ['health.vantages', 'Fleet setting. A change needs: apply\n'],
  ])('the entry of %s says %j', (path, fact) => {
    expect(entryOf(path)).toContain(fact)
  })
})

/** Visits every key of every mapping. */
function visit(node: Node, path: string, see: (path: string, node: Node) => void): void {
  for (const [key, property] of Object.entries(node.properties ?? {})) {
    see(`${path}.${key}`, property)
    visit(property, `${path}.${key}`, see)
  }
  if (typeof node.additionalProperties === 'object') visit(node.additionalProperties, `${path}.*`, see)
  if (node.items !== undefined) visit(node.items, `${path}[]`, see)
  for (const branch of node.anyOf ?? []) visit(branch, path, see)
}
