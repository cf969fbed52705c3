import { isDeepStrictEqual } from 'node:util'
import { changedServices, compareSettings, withRevisionUnpacked } from '@windrose/config'
import type { Compiled } from '@windrose/snapshot'

type Served = Pick<Compiled, 'configuration' | 'contents'>

/** Describes what a reload changed, in short sentences. Their number is limited; the rest are counted. */
export function describeChanges(before: Served, after: Served): readonly string[] {
  const changes = compareSettings(before.configuration.settings, after.configuration.settings)
  // Changes of comments and of transferred zones have no sentence of their own.
  const all = changes.length > 0 ? changes : compareFiles(before, after)
  return all.length <= MAX ? all : [...all.slice(0, MAX), `${all.length - MAX} more changes`]
}

const MAX = 20

/** The services that a reload may affect, with those that contain them. Undefined if that may be any, or too many to list. */
export function affectedServices(before: Served, { configuration }: Served): readonly string[] | undefined {
  const { settings, services, templates, hosts } = configuration
  const changed = changedServices(before.configuration.settings, settings)
  if (changed === undefined) return undefined
  const isAffected = ({ name, pools }: (typeof services)[number]): boolean =>
    changed.has(name) || pools.some(({ nested }) => nested !== undefined && isAffected(nested.service))
  const copies = templates.some(({ service }) => isAffected(services[service]!)) ? hosts : []
  const all = new Set([...changed, ...services.filter(isAffected).map(({ name }) => name), ...copies])
  return all.size > SERVICES_MAX ? undefined : [...all]
}

const SERVICES_MAX = 100

function compareFiles(from: Served, to: Served): readonly string[] {
  const before = withRevisionUnpacked(from.contents, from.configuration.file)
  const after = withRevisionUnpacked(to.contents, to.configuration.file)
  return [...after].flatMap(([file, text]) => (isDeepStrictEqual(before.get(file), text) ? [] : [`${file} changed`]))
}
