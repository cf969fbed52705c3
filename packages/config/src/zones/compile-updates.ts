import { equalNames, formatName, isWithin, type Name, nameKey, readName } from '@windrose/dns'
import type { Prefix } from '@windrose/ip'
import type { SiteKey, TsigKey } from '@windrose/nameserver'
import type { Service } from '@windrose/steering'
import { isChallenge, type SteeredName } from '@windrose/zone'
import { type Compilation, isKnownEntry, reportError } from '../compilation.ts'
import { readPrefixes } from '../geo/read-prefixes.ts'
import { teamOfName } from '../ownership/team.ts'
import { type Hint, suggest } from '../problems/hint.ts'
import type { ZoneSettings } from '../schema/zone.ts'
import { asciiName } from '../values/ascii-host.ts'
import { readChallengeName } from '../values/challenge-name.ts'
import { readHostPattern } from '../values/template.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { EVERY_NAME } from './compile-challenges.ts'
import { readTsig } from './read-tsig.ts'

/** What one key may change in one zone with DNS UPDATE (RFC 2136). */
export interface UpdateRule {
  readonly apex: Name
  readonly key: TsigKey
  /** `update:KEYNAME`: the source of its endpoints, and the author of its challenges. */
  readonly source: string
  /** The site whose endpoints it sets. Left out: it sets `_acme-challenge` records. */
  readonly site?: string
  /** The owners that it may change, by the keys of their names. Left out: all of its kind. */
  readonly names?: readonly string[]
  readonly templates?: NonNullable<SiteKey['templates']>
  /** Its addresses must lie in one of these. Empty: anywhere. */
  readonly networks: readonly Prefix[]
}

interface UpdatedZone {
  readonly path: DocumentPath
  readonly apex: Name
  readonly settings: ZoneSettings
  /** With the `_acme-challenge` names. */
  readonly steered: readonly SteeredName[]
  readonly services: readonly Service[]
}

type Entry = NonNullable<ZoneSettings['updates']>[number]

/** The entries under `updates` of a zone. */
export function compileUpdates(compilation: Compilation, zone: UpdatedZone): readonly UpdateRule[] {
  const rules: UpdateRule[] = []
  for (const [i, entry] of (zone.settings.updates ?? []).entries()) {
    const path = [...zone.path, 'updates', i]
    const { site } = entry
    const { key } = readTsig(compilation, [...path, 'tsig'], entry.tsig, 'error')
    const networks = readPrefixes(compilation, [...path, 'networks'], entry.networks ?? [])
    if (!checkKind(compilation, path, entry, zone)) continue
    const templates = entry.templates && grantTemplates(compilation, [...path, 'templates'], entry, zone)
    const names = (entry.names ?? (templates && []))?.flatMap((text, n) =>
      readOwner(compilation, [...path, 'names', n], text, site, zone),
    )
    if (key === undefined) continue
    const name = formatName(key.name).slice(0, -1)
    if (!/^[\w.-]{1,190}$/.test(name)) {
      const message = `invalid key name "${name}": expected at most 190 letters, digits, "_", "-" and "."`
      reportError(compilation, [...path, 'tsig'], message, 'make a new key: windrose keys tsig NAME')
    } else if (
      rules.some((rule) => equalNames(rule.key.name, key.name) && Buffer.compare(rule.key.secret, key.secret) === 0)
    ) {
      const message = `the key "${name}" is listed twice in this zone`
      reportError(compilation, [...path, 'tsig'], message, 'give each entry its own key: windrose keys tsig NAME')
    }
    rules.push({
      apex: zone.apex,
      key,
      source: `update:${name}`,
      networks,
      ...(site && { site }),
      ...(names && { names }),
      ...(templates && { templates }),
    })
  }
  return rules
}

/** Whether the entry is either for a site or for challenges, and has something to change. Reports why not. */
function checkKind(compilation: Compilation, path: DocumentPath, entry: Entry, zone: UpdatedZone): boolean {
  const { site, acme = false, networks } = entry
  const refuse = (at: DocumentPath, message: string, hint: Hint): false => {
    reportError(compilation, [...path, ...at], message, hint)
    return false
  }
  if (site === undefined) {
    if (!acme)
      return refuse([], 'the key may change nothing', 'add "site: NAME" for endpoints, or "acme: on" for challenges')
    if (networks !== undefined) return refuse(['networks'], 'an "acme" key sets no addresses', 'remove "networks"')
    if (entry.templates !== undefined)
      return refuse(['templates'], 'an "acme" key creates no hosts', 'remove "templates"')
    return (
      zone.settings.acme.length > 0 ||
      compilation.teams !== undefined ||
      refuse(['acme'], 'the zone has no names under "acme"', 'list them: acme: [www]')
    )
  }
  if (acme)
    return refuse(['acme'], 'a key is either for a site or for challenges', 'add a second entry with its own key')
  if (isKnownEntry(compilation, 'sites', site)) return true
  const hint = suggest(site, () => Object.keys(compilation.settings.sites), 'give it an entry in "sites"')
  return refuse(['site'], `there is no site "${site}"`, hint)
}

/** The templates of the zone, and which of them the entry names. Reports the patterns whose hosts it could not create. */
function grantTemplates(
  compilation: Compilation,
  path: DocumentPath,
  { site, templates: patterns = [] }: Entry,
  { apex, settings: { templates = {} }, services }: UpdatedZone,
): NonNullable<UpdateRule['templates']> {
  const suffixOf = (pattern: string): string => readHostPattern(pattern, apex)?.suffix ?? pattern
  const known = new Map(Object.entries(templates).map(([pattern, service]) => [suffixOf(pattern), service]))
  for (const [i, pattern] of patterns.entries()) {
    // The team decides whether it has this template.
    const owner = readHostPattern(pattern, apex)?.owner
    if (owner !== undefined && teamOfName(compilation.teams?.all, owner) !== undefined) continue
    const name = known.get(suffixOf(pattern))
    const service = services.find((candidate) => candidate.name === name)
    if (name === undefined) {
      const hint = suggest(pattern, () => Object.keys(templates), 'add it there, with the service that its hosts copy')
      reportError(compilation, [...path, i], `"${pattern}" is not listed under "templates" of this zone`, hint)
    } else if (service !== undefined && !service.pools.some(({ siteName }) => siteName === site)) {
      const message = `hosts of "${pattern}" copy ${name}, which has no pool at "${site}"`
      reportError(compilation, [...path, i], message, `add "${site}: []" to its pools`)
    }
  }
  const granted = new Set(patterns.map(suffixOf))
  return known
    .keys()
    .map((suffix) => ({ suffix, isGranted: granted.has(suffix) }))
    .toArray()
}

/** The key of an owner under `names`. Empty if the entry cannot change it; this was reported. */
function readOwner(
  compilation: Compilation,
  path: DocumentPath,
  text: string,
  site: string | undefined,
  { apex, settings, steered, services }: UpdatedZone,
): readonly string[] {
  const refuse = (message: string, hint?: Hint): readonly string[] => {
    reportError(compilation, path, message, hint)
    return []
  }
  const isAcme = site === undefined
  const owner = isAcme ? readChallengeName(text, apex) : readName(asciiName(text), apex)
  if ('problem' in owner) return refuse(`not a name: ${owner.problem}`)
  const found = steered.find((candidate) => isChallenge(candidate) === isAcme && equalNames(candidate.owner, owner))
  // The team decides whether it has this name.
  if (teamOfName(compilation.teams?.all, owner) !== undefined) return [nameKey(owner)]
  if (isAcme && settings.acme.includes(EVERY_NAME) && isWithin(owner, apex)) return [nameKey(owner)]
  if (found === undefined) {
    const section = isAcme ? 'acme' : 'steer'
    const known = (): readonly string[] => (isAcme ? settings.acme : Object.keys(settings.steer))
    return refuse(`"${text}" is not listed under "${section}" of this zone`, suggest(text, known, 'add it there'))
  }
  const service = services[found.service]
  if (service !== undefined && !service.pools.some(({ siteName }) => siteName === site)) {
    return refuse(
      `"${text}" is steered to ${service.name}, which has no pool at "${site}"`,
      `add "${site}: []" to its pools`,
    )
  }
  return [nameKey(owner)]
}
