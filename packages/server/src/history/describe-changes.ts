import { isDeepStrictEqual } from 'node:util'
import type { Configuration } from '@windrose/config'
import type { Compiled } from '@windrose/snapshot'
import type { Service } from '@windrose/steering'

type Served = Pick<Compiled, 'configuration' | 'contents'>

/** Describes what a reload changed, in short sentences. Their number is limited; the rest are counted. */
export function describeChanges(before: Served, after: Served): readonly string[] {
  const changes = [
    ...compareNamed('site', before.configuration.sites, after.configuration.sites),
    ...compareNamed('check', before.configuration.checks, after.configuration.checks),
    ...compareServices(before.configuration, after.configuration),
    ...compareNamed('zone', before.configuration.zones.map(zoneNamed), after.configuration.zones.map(zoneNamed)),
  ]
  // Changes of records and comments have no sentence of their own.
  const all = changes.length > 0 ? changes : compareFiles(before, after)
  return all.length <= MAX ? all : [...all.slice(0, MAX), `${all.length - MAX} more changes`]
}

const MAX = 20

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
  compare: (from: One, to: One) => readonly string[] = (from, to) => (isDeepStrictEqual(from, to) ? [] : ['changed']),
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

function compareServices(before: Configuration, after: Configuration): readonly string[] {
  return compareNamed('service', before.services, after.services, (from, to) => {
    const [old, now] = [endpointsOf(from), endpointsOf(to)]
    const added = [...now.keys()].filter((id) => !old.has(id))
    const removed = [...old.keys()].filter((id) => !now.has(id))
    const weighed = [...now].filter(([id, weight]) => old.has(id) && old.get(id) !== weight)
    return [
      ...added.map((id) => `endpoint ${id} added`),
      ...removed.map((id) => `endpoint ${id} removed`),
      ...weighed.map(([id, weight]) => `weight of ${id} is ${weight}, was ${old.get(id)}`),
      ...(isDeepStrictEqual(from.ttl, to.ttl) ? [] : [`ttl is ${to.ttl.max} s, was ${from.ttl.max} s`]),
      // Steps refer to pools by position, so changed pools always change the steps.
      ...(isDeepStrictEqual(poolNames(from), poolNames(to)) && !isDeepStrictEqual(from.steps, to.steps)
        ? ['policy changed']
        : []),
    ]
  })
}

/** Weights by `site/target`. */
function endpointsOf({ pools }: Service): ReadonlyMap<string, number> {
  return new Map(
    pools.flatMap(({ siteName, endpoints }) =>
      endpoints.map(({ label, weight }): [string, number] => [`${siteName}/${label}`, weight]),
    ),
  )
}

function poolNames({ pools }: Service): readonly string[] {
  return pools.map(({ siteName }) => siteName)
}

function compareFiles({ contents: before }: Served, { contents: after }: Served): readonly string[] {
  return [...after].flatMap(([file, text]) => (isDeepStrictEqual(before.get(file), text) ? [] : [`${file} changed`]))
}
