import { isDeepStrictEqual } from 'node:util'
import type { Configuration } from '@windrose/config'
import { type Check, type CheckRule, leavesOf } from '@windrose/health'
import type { Service } from '@windrose/steering'

/** Describes how sites, checks, services and zones differ, in short sentences. Values that may be secret are not shown. */
export function listChanges(before: Configuration, after: Configuration): readonly string[] {
  const [rulesBefore, rulesAfter] = [rulesOf(before), rulesOf(after)]
  return [
    ...compareNamed('site', before.sites, after.sites, (from, to) => [
      ...compareValue('capacity', from.capacity?.value, to.capacity?.value),
      ...compareFields({ ...from, capacity: capacityRest(from, to) }, { ...to, capacity: capacityRest(to, from) }),
    ]),
    ...compareNamed('check', before.checks, after.checks, compareChecks),
    ...compareNamed('service', before.services, after.services, (from, to) => [
      ...compareServices(from, to),
      ...compareValue('checks', rulesBefore.get(from.index), rulesAfter.get(to.index)),
    ]),
    ...compareNamed('zone', before.zones.map(zoneNamed), after.zones.map(zoneNamed), (from, to) =>
      isDeepStrictEqual(from, to) ? [] : ['changed'],
    ),
  ]
}

type Site = Configuration['sites'][number]

/** Without what the sentence about the value has stated, and without the targets, which change with the endpoints. */
function capacityRest({ capacity }: Site, other: Site): unknown {
  if (capacity === undefined || other.capacity === undefined) return undefined
  return { ...capacity, value: 0, reported: { ...capacity.reported, targets: [] } }
}

interface Named {
  readonly name: string
}

function zoneNamed({ apex, ...zone }: Configuration['zones'][number]): Named {
  return { name: apex, ...zone }
}

function compareNamed<One extends Named>(
  kind: string,
  before: readonly One[],
  after: readonly One[],
  compare: (from: One, to: One) => readonly string[],
): readonly string[] {
  const known = new Map(before.map((one) => [one.name, one]))
  const names = new Set(after.map(({ name }) => name))
  return [
    ...before.flatMap(({ name }) => (names.has(name) ? [] : [`${kind} ${name} removed`])),
    ...after.flatMap((one) => {
      const old = known.get(one.name)
      if (old === undefined) return [`${kind} ${one.name} added`]
      return compare(old, one).map((change) => `${kind} ${one.name}: ${change}`)
    }),
  ]
}

function compareValue(name: string, from: unknown, to: unknown, unit = ''): readonly string[] {
  const print = (value: unknown): string => (value === undefined ? 'not set' : `${value}${unit}`)
  return from === to ? [] : [`${name} is ${print(to)}, was ${print(from)}`]
}

/** Numbers, switches and the fields in SHOWN come with their values; other texts may hold secrets. */
function compareFields(before: object, after: object): readonly string[] {
  const [were, are] = [before, after] as Readonly<Record<string, unknown>>[]
  return Object.keys({ ...before, ...after }).flatMap((field) => {
    const [from, to] = [were![field], are![field]]
    if (from === to || isDeepStrictEqual(from, to)) return []
    const key = field.replace(/Ms$/, '').replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`)
    const isShown = (value: unknown): boolean =>
      typeof value === 'string' ? SHOWN.has(field) && !value.includes('?') : typeof value !== 'object'
    if (!isShown(from) || !isShown(to)) return [`${key} changed`]
    if (!field.endsWith('Ms')) return compareValue(key, from, to)
    const [old, now] = [from, to].map((ms) => (ms === undefined ? ms : Number(ms) / 1000))
    return compareValue(key, old, now, ' s')
  })
}

const SHOWN: ReadonlySet<string> = new Set(['path', 'host', 'method', 'country', 'onAllDown', 'missingFamily'])

function compareChecks(from: Check, to: Check): readonly string[] {
  return from.type === to.type ? compareFields(from, to) : compareValue('type', from.type, to.type)
}

function compareServices(from: Service, to: Service): readonly string[] {
  const [old, now] = [endpointsOf(from), endpointsOf(to)]
  const added = [...now.keys()].filter((id) => !old.has(id))
  const removed = [...old.keys()].filter((id) => !now.has(id))
  const weighed = [...now].filter(([id, weight]) => old.has(id) && old.get(id) !== weight)
  // Steps refer to pools by position, so changed pools may change the steps of the same policy.
  const hasSamePools = poolNames(from) === poolNames(to)
  const policyOf = ({ steps }: Service): string =>
    JSON.stringify(hasSamePools ? steps : steps.map(({ kind }) => kind), (key, value) => (key === 'table' ? 0 : value))
  return [
    ...added.map((id) => `endpoint ${id} added`),
    ...removed.map((id) => `endpoint ${id} removed`),
    ...weighed.map(([id, weight]) => `weight of ${id} is ${weight}, was ${old.get(id)}`),
    ...to.pools.flatMap(({ siteName, minHealthy }) => {
      const before = from.pools.find((pool) => pool.siteName === siteName)
      return compareValue(`min_healthy of ${siteName}`, before?.minHealthy, minHealthy)
    }),
    ...compareValue('ttl', from.ttl.max, to.ttl.max, ' s'),
    ...(from.ttl.max === to.ttl.max ? compareValue('shortest ttl', from.ttl.min, to.ttl.min, ' s') : []),
    ...(policyOf(from) === policyOf(to) ? [] : ['policy changed']),
    ...compareFields(optionsOf(from), optionsOf(to)),
  ]
}

function optionsOf({ index: _, clientMap: __, pools: _pools, steps: _steps, ttl: _ttl, ...options }: Service): object {
  return options
}

/** Weights by `site/target`. */
function endpointsOf({ pools }: Service): ReadonlyMap<string, number> {
  return new Map(
    pools.flatMap(({ siteName, endpoints }) =>
      endpoints.map(({ label, weight }): [string, number] => [`${siteName}/${label}`, weight]),
    ),
  )
}

function poolNames({ pools }: Service): string {
  return pools.map(({ siteName }) => siteName).join()
}

/** The checks of each service that has some, by its index. */
function rulesOf({ joinRules }: Configuration): ReadonlyMap<number, string> {
  const checked = joinRules.filter(({ rule }) => leavesOf(rule).length > 0)
  return new Map(checked.map(({ service, rule }) => [service, printRule(rule)]))
}

function printRule(rule: CheckRule): string {
  if (rule.kind === 'check') return `${rule.check}${rule.critical ? ' (critical)' : rule.observe ? ' (observe)' : ''}`
  const list = `[${rule.of.map(printRule).join(', ')}]`
  return rule.word === 'all' ? list : `${rule.word === 'any' ? 'any' : `at least ${rule.least}`} of ${list}`
}
