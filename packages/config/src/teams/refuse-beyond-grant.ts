import { formatName, formatRtype, isMadeBySigner, type Name, Rtype, readName } from '@windrose/dns'
import { formatPrefix, readAddress, readServerAddress } from '@windrose/ip'
import type { Problem } from '@windrose/text'
import { formatFirst } from '@windrose/text'
import { isInNetworks, type TeamGrant, teamOfName } from '../ownership/team.ts'
import { type Hint, suggest } from '../problems/hint.ts'
import { findMachineResources } from '../revision/machine-resources.ts'
import { asciiName } from '../values/ascii-host.ts'
import { readChallengeName } from '../values/challenge-name.ts'
import type { DocumentPath } from '../yaml/document-path.ts'
import { problemAt } from '../yaml/source-document.ts'
import type { PlatformSettings } from './platform.ts'
import { type ReadTeam, readApex } from './read-team.ts'
import { listUsedChecks, listUsedServices, listWrittenEndpoints } from './references.ts'

interface Judged {
  readonly read: ReadTeam
  readonly grant: TeamGrant
  readonly platform: PlatformSettings
  readonly refuse: (path: DocumentPath, message: string, hint: Hint, part?: 'key' | 'value') => void
}

/** An error for all that a team's files have beyond its grant. Files with such an error are never compiled. */
export function refuseBeyondGrant(read: ReadTeam, grant: TeamGrant, platform: PlatformSettings): readonly Problem[] {
  const problems: Problem[] = []
  const refuse: Judged['refuse'] = (path, message, hint, part = 'value') =>
    void problems.push(problemAt(read.document, { severity: 'error', path, message, hint, at: { path, part } }))
  const judged = { read, grant, platform, refuse }
  for (const judge of [refuseTakenNames, refuseForeignUse, refuseLocalThings, refuseProbes, refuseNames]) judge(judged)
  return [...problems, ...refuseRecords(judged)]
}

/** An exact copy of the platform's entry is how a team takes it over. */
function refuseTakenNames({ read, grant, platform, refuse }: Judged): void {
  for (const name of Object.keys(read.settings.services)) {
    // The hosts of templates are services with their own names, so this one would keep the other team from having a template.
    const host = readApex(name)
    const { name: owner = grant.name } = (host && teamOfName(platform.grants, host)) ?? {}
    const taker = name === 'whoami' ? 'the built-in service' : owner !== grant.name && `team ${owner}`
    if (taker) refuse(['services', name], `the name is taken by ${taker}`, 'choose another name', 'key')
  }
  for (const section of ['checks', 'services'] as const) {
    for (const [name, own] of Object.entries(read.settings[section])) {
      const theirs = platform.settings[section]
      if (!Object.hasOwn(theirs, name) || isCopy(own, theirs[name])) continue
      const hint = 'choose another name; or, to take it over, copy it unchanged'
      refuse([section, name], "the platform's file has another one with this name", hint, 'key')
    }
  }
  for (const name of Object.keys(read.settings.services).filter((candidate) =>
    Object.hasOwn(platform.settings.sites, candidate),
  ))
    refuse(['services', name], `"windrose drain ${name}" would no longer mean the site`, 'choose another name', 'key')
}

/** The order of pools counts too. */
function isCopy(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b)
}

function refuseForeignUse({ read: { settings }, grant, platform, refuse }: Judged): void {
  const services = Object.keys(settings.services)
  for (const { path, name } of listUsedServices(settings)) {
    if (Object.hasOwn(settings.services, name) || (name === 'whoami' && path[2] === 'steer')) continue
    refuse(
      path,
      `the team has no service "${name}"`,
      suggest(name, () => services, 'give it an entry in "services"'),
    )
  }
  const granted = platform.settings.teams?.[grant.name]?.checks ?? []
  for (const { path, name } of listUsedChecks(settings.services)) {
    // The copy of a service that the platform still has does nothing.
    if (Object.hasOwn(platform.settings.services, String(path[1]))) continue
    if (platform.guardedChecks.has(name) && !granted.includes(name)) {
      const hint = `ask the platform to add it to teams.${grant.name}.checks`
      refuse(
        path,
        `the check "${name}" has a secret, runs a command, takes pushes or reports load, and is not granted`,
        hint,
      )
    } else if (!Object.hasOwn(settings.checks, name) && !Object.hasOwn(platform.settings.checks, name)) {
      refuse(
        path,
        `neither the team nor the platform has a check "${name}"`,
        suggest(
          name,
          () => Object.keys({ ...settings.checks, ...platform.settings.checks }),
          'give it an entry in "checks"',
        ),
      )
    }
  }
}

function refuseLocalThings({ read: { document, settings }, platform, refuse }: Judged): void {
  const own = {
    ...platform.settings,
    ...settings,
    zones: {},
    geo: { ...platform.settings.geo, databases: [], learnt: undefined },
  }
  for (const { kind, path } of findMachineResources({ document, settings: own })) {
    const hint =
      path[0] === 'checks' ? "use a check of the platform's file" : 'send the endpoints to the API, or use "srv"'
    refuse(path, `a team's file cannot name a ${kind} of the servers`, hint)
  }
}

/** The addresses of aliases and sources are known only at run time, and are held against the networks then. */
function refuseProbes({ read, grant, refuse }: Judged): void {
  const networks = formatFirst(
    grant.networks.map((prefix) => formatPrefix(prefix)),
    5,
  )
  const refuseOutside = (path: DocumentPath, address: string | undefined): void => {
    if (address === undefined || readAddress(address) === undefined || isInNetworks(grant, address)) return
    const has = networks === '' ? 'the team has no networks' : `the team's networks are ${networks}`
    refuse(
      path,
      `${address} would be contacted, but ${has}`,
      `ask the platform to add it to teams.${grant.name}.networks`,
    )
  }
  for (const [name, service] of Object.entries(read.settings.services)) {
    for (const { path, endpoint } of listWrittenEndpoints(name, service)) {
      const { address, cname, check_address: checked, checks = service.checks } = endpoint
      if (checks.length === 0) continue
      refuseOutside(checked === undefined ? path : [...path, 'check_address'], checked ?? address)
      if (cname === undefined || checked !== undefined) continue
      refuse(
        path,
        `the checks of ${cname} could reach any address`,
        'add check_address, write alias: in place of cname:, or "checks: []"',
      )
    }
    for (const [site, pool] of Object.entries(service.pools)) {
      for (const [source, { resolver = [] }] of Object.entries(('sources' in pool && pool.sources) || {})) {
        for (const text of [resolver].flat()) {
          refuseOutside(
            ['services', name, 'pools', site, 'sources', source, 'resolver'],
            readServerAddress(text)?.address,
          )
        }
      }
    }
  }
}

function refuseNames(judged: Judged): void {
  const { read, platform, refuse } = judged
  const seen = new Set<string>()
  for (const [zone, { steer, templates = {}, acme, records }] of Object.entries(read.settings.zones)) {
    const apex = readApex(zone)
    const path = ['zones', zone]
    const key = apex && platform.zoneOf(apex)
    if (apex === undefined || key === undefined) {
      const hint = suggest(
        zone,
        () => Object.keys(platform.settings.zones),
        'write the apex of the zone that has your names',
      )
      refuse(path, 'the platform has no such zone', hint, 'key')
      continue
    }
    if (seen.has(key)) refuse(path, 'the zone is listed twice', 'keep one of them', 'key')
    seen.add(key)
    if (records !== undefined && typeof platform.settings.zones[key]!.records !== 'string') {
      refuse([...path, 'records'], 'the zone is transferred from a primary', 'add the records there')
    }
    const judge = (at: DocumentPath, name: ReturnType<typeof readName>, part: 'key' | 'value'): void => {
      const excess =
        'problem' in name ? { message: `not a name: ${name.problem}`, hint: 'correct it' } : findExcess(judged, name)
      if (excess !== undefined) refuse([...path, ...at], excess.message, excess.hint, part)
    }
    for (const [list, entries] of [
      ['steer', steer],
      ['templates', templates],
    ] as const) {
      for (const [text, service] of Object.entries(entries)) {
        judge([list, text], readName(asciiName(text), apex), 'key')
        const theirs = platform.serviceOf(list, text, apex) ?? service
        const hint = 'ask the platform to remove it; or, to take it over, copy the service and this entry unchanged'
        if (theirs !== service)
          refuse([...path, list, text], `the platform's file steers this to ${theirs}`, hint, 'key')
      }
    }
    for (const [i, text] of acme.entries()) judge(['acme', i], readChallengeName(text, apex), 'value')
  }
}

function refuseRecords(judged: Judged): readonly Problem[] {
  return [...judged.read.records.values()].flat().flatMap(({ owner, rtype, position }): Problem[] => {
    const message = `a team cannot have ${formatRtype(rtype)} records`
    const isReserved = RESERVED.has(rtype) || isMadeBySigner(rtype)
    const excess = isReserved
      ? { message, hint: "they belong into the platform's zone file" }
      : findExcess(judged, owner)
    return excess === undefined ? [] : [{ severity: 'error', position, ...excess }]
  })
}

/** These decide about other names than their owner, or about the zone. */
const RESERVED: ReadonlySet<number> = new Set([
  Rtype.SOA,
  Rtype.NS,
  Rtype.DNAME,
  Rtype.DS,
  Rtype.DNSKEY,
  Rtype.CDS,
  Rtype.CDNSKEY,
  Rtype.ZONEMD,
  Rtype.CSYNC,
])

function findExcess(
  { grant, platform }: Judged,
  name: Name,
): { readonly message: string; readonly hint: string } | undefined {
  if (teamOfName(platform.grants, name) === grant) return undefined
  return {
    message: `${formatName(name)} is not a name of team ${grant.name}, which has ${formatFirst(grant.names, 5)}`,
    hint: `ask the platform to add it to teams.${grant.name}.names`,
  }
}
