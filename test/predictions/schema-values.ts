import { formsOf } from '@windrose/config/testing/schema-keys'
import { ANY_WORD, BEGINNINGS, NAMES, VALUES } from './words.ts'

/*
 * Random values from the JSON Schema of windrose.yaml. `at` says where a value goes: its `key` as in `listSchemaKeys`, its
 * `path`, the `settings` so far, and a `draw`.
 */

const DEPTH_MAX = 12

/** A value that has the shape of a node. The configuration may still refuse it. */
export function drawValue(node, at) {
  const { draw } = at
  const forms = formsOf(node)
  return drawForm(at.path.length > DEPTH_MAX ? forms[0] : draw.pick(forms), at)
}

function drawForm(form, at, needed) {
  const { draw } = at
  if (form.const !== undefined) return form.const
  if (form.enum !== undefined) return draw.pick(form.enum)
  if (form.type === 'boolean') return draw.chance(0.5)
  if (form.type === 'object') return drawMapping(form, at, needed)
  if (form.type !== 'array') return drawScalar(form, at)
  const items = form.prefixItems ?? Array(draw.between(form.minItems ?? draw.pick([0, 1, 1, 1]), 3)).fill(form.items)
  return [...new Set(items.map((item, i) => drawValue(item, inside(at, '[]', i))))]
}

function drawScalar({ type, pattern = '', minimum = 0, maximum = 1000 }, at) {
  const fits = (value) =>
    type === 'string' ? typeof value === 'string' && new RegExp(pattern).test(value) : typeof value === 'number'
  const numbers = type === 'integer' ? [minimum, minimum + 1, 2, 3, 100, maximum] : [0, 0.1, 0.5, 0.9, 1]
  const inRange = numbers.filter((number) => number >= minimum && number <= maximum)
  const known = lookUp(VALUES, at)?.filter(fits) ?? []
  return at.draw.pick(known.length > 0 ? known : [...ANY_WORD, ...inRange].filter(fits))
}

/** With the required keys and a few others. */
function drawMapping({ properties, required = [], additionalProperties: named, maxProperties }, at, needed) {
  const { draw } = at
  if (properties === undefined) {
    const names = needed === undefined ? Array.from({ length: draw.between(1, 2) }, () => drawName(at)) : []
    const entries = names.map((name) => [name, drawValue(named, inside(at, '*', name))])
    return { ...lookUp(BEGINNINGS, at), ...Object.fromEntries(entries) }
  }
  const optional = Object.keys(properties).filter((key) => key !== needed && !required.includes(key))
  const count = maxProperties === 1 ? (needed ? 0 : 1) : draw.pick([0, 1, 1, 2])
  const keys = [...required, ...draw.some(optional, count)]
  const entries = keys.map((key) => [key, drawValue(properties[key], inside(at, key, key))])
  return { ...lookUp(BEGINNINGS, at), ...Object.fromEntries(entries) }
}

/**
 * Follows a way of `listSchemaKeys` into a value, and sets or removes what is at its end. What is missing on the way, or has
 * another form, is replaced by a new value. Returns the result, and the path of the outermost replaced part.
 */
export function changeAlong(way, value, at) {
  const [{ form, segment, value: node }, ...rest] = way
  const { draw } = at
  const isKept = hasForm(value, form, segment)
  const outer = isKept ? structuredClone(value) : segment === '[]' ? [] : drawForm(form, at, segment)
  const old = Object.keys(outer).filter(
    (name) => rest.length === 0 || hasForm(outer[name], rest[0].form, rest[0].segment),
  )
  const isOld = old.length > 0 && draw.chance(0.85)
  let name = segment
  if (segment === '*') name = isOld ? draw.pick(old) : drawName(at)
  if (segment === '[]') name = isOld ? Number(draw.pick(old)) : draw.between(0, outer.length)
  if (segment === '[]' && !isOld) outer.splice(name, 0, undefined)
  const inner = inside(at, segment, name)
  const isRemoved = rest.length === 0 && isKept && outer[name] !== undefined && draw.chance(0.25)
  const changed =
    rest.length > 0
      ? changeAlong(rest, outer[name], inner)
      : { value: isRemoved ? undefined : drawValue(node, inner), path: inner.path }
  outer[name] = changed.value
  return { value: outer, path: isKept ? changed.path : at.path }
}

function hasForm(value, { type, properties, required = [], maxProperties }, segment) {
  if (typeof value !== 'object' || Array.isArray(value) !== (type === 'array')) return false
  if (properties === undefined) return true
  if (maxProperties === 1) return segment in value
  return Object.keys(value).every((key) => key in properties) && required.every((key) => key in value)
}

function drawName(at) {
  return at.draw.pick(lookUp(NAMES, at))
}

function lookUp(table, at) {
  return table.find(([keys]) => keys.test(at.key))?.[1](at)
}

function inside(at, segment, name) {
  const key = segment === '[]' ? at.key : at.key === '' ? segment : `${at.key}.${segment}`
  return { ...at, key, path: [...at.path, name] }
}
