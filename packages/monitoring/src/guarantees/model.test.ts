import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listSchemaKeys } from '@windrose/config/testing/schema-keys'
import { MODEL } from '@windrose/guarantees/model/model'
import { DOWN, PASSIVE, UNKNOWN, UP } from '@windrose/steering'

const PACKAGES = join(__dirname, '../../..')

const words = (text = '') => text.split(' ').filter(Boolean)

test('every key of the schema is in exactly one row of the model of proofs', () => {
  const listed = MODEL.flatMap(({ keys = {} }) =>
    Object.entries(keys).flatMap(([outer, inner]) =>
      words(inner).map((key) => (outer === '' ? key : `${outer}.${key}`)),
    ),
  )
  const keys = [...listSchemaKeys().keys()]
    .filter((key) => !key.endsWith('.*'))
    .map((key) => key.replace('.endpoints.', '.').replace('.pools.*.checks.', '.checks.'))
  expect(listed.toSorted()).toEqual([...new Set(keys)].sort())
})

/** Optional fields do not show in an object, so this reads the declaration. */
function fieldsOf(file, name) {
  const [body] = new RegExp(`export interface ${name} .*?\\n}`, 's').exec(readFileSync(join(PACKAGES, file), 'utf8'))
  return [...body.matchAll(/^ {2}readonly (\w+)/gm)].map(([, field]) => field)
}

const OVERRIDE = [
  ...fieldsOf('overrides/src/override.ts', 'Override'),
  ...fieldsOf('store/src/sets/two-phase-set.ts', 'Instruction'),
]

test.each([
  ['snapshot', fieldsOf('nameserver/src/snapshot.ts', 'Snapshot')],
  ['health', fieldsOf('steering/src/health/health-table.ts', 'HealthTable')],
  ['override', OVERRIDE],
  ['cell', Object.keys({ ...UP, ...DOWN, ...PASSIVE, ...UNKNOWN })],
])('all state in the %s is in exactly one row of the model of proofs', (kind, fields) => {
  expect(MODEL.flatMap(({ state }) => words(state?.[kind])).sort()).toEqual(fields.toSorted())
})

test('exactly the rows that are not proven can give a reason', () => {
  expect(MODEL.filter(({ treatment, doubt }) => (treatment === 'not proven') !== (doubt !== undefined))).toEqual([])
})
