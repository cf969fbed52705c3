import { existsSync } from 'node:fs'
import { type Configuration, type ConfiguredZone, readConfiguration } from '@windrose/config'
import {
  equalNames,
  type FileRr,
  formatName,
  isWildcard,
  isWithin,
  keyTag,
  type Name,
  nameInRdata,
  type Rr,
  Rtype,
  readName,
} from '@windrose/dns'
import { askServer, realDnsClient, resolverAddresses, type ServerAddress } from '@windrose/dns-client'
import { formatAddress, readServerAddress, SERVER_EXAMPLE } from '@windrose/ip'
import { checkDelegation, type DelegatedZone } from '@windrose/monitoring'
import { realClock } from '@windrose/system'
import { CommandFailure, ExitCode, print, printJson, printNote, progress } from '@windrose/terminal'
import { formatPlainCount } from '@windrose/text'
import { buildZone, linkZones } from '@windrose/zone'
import type { InputOf } from '../verbs/define-verb.ts'
import type { CHECK } from '../verbs/start.ts'

type Surroundings = Parameters<typeof checkDelegation>[1]
/** The result of checking a zone's delegation. */
export type LiveReport = Awaited<ReturnType<typeof checkDelegation>>

/**
 * `windrose check --live ZONE`: compares the zone's delegation on the Internet with the configuration. If no file is named and there
 * is no `windrose.yaml`, it compares it with what the zone's name servers answer. Returns the exit code.
 */
export async function checkLive(input: InputOf<typeof CHECK>): Promise<ExitCode> {
  const { file: named, live: text = '', json } = input
  const apex = readName(text.endsWith('.') ? text : `${text}.`)
  if ('problem' in apex) throw new CommandFailure(`invalid zone "${text}": ${apex.problem}`)
  const file = named ?? (existsSync('windrose.yaml') ? 'windrose.yaml' : undefined)
  const configured = file === undefined ? undefined : await readConfigured(file, apex, text)
  const surroundings = surroundingsOf(input, configured?.resolvers)
  if (file === undefined)
    printNote('note: no windrose.yaml here: comparing the parent with what the name servers answer')
  progress('asking the parent and the name servers')
  const checked = configured ? checkDelegation(configured.zone, surroundings) : checkServed(apex, surroundings)
  const { findings, servers } = await checked.catch((error: Error) => {
    throw new CommandFailure(`cannot ask the parent of ${text}: ${error.message}`, ExitCode.unreachable)
  })
  const errors = findings.filter(({ level }) => level === 'error').length
  if (json) printJson({ ok: errors === 0, servers, findings })
  else {
    for (const { level, message, hint } of findings)
      printNote(`${level === 'warn' ? 'warning' : level}: ${message}\n    ${hint}`)
    for (const server of servers) print(`asked ${server}`)
    const warnings = findings.length - errors
    const fine = file === undefined ? 'the parent and the name servers agree' : 'delegated as configured'
    print(
      `${text}: ${findings.length === 0 ? fine : `${formatPlainCount(errors, 'error')}, ${formatPlainCount(warnings, 'warning')}`}`,
    )
  }
  return errors === 0 ? ExitCode.done : ExitCode.refused
}

/** Whom to ask for a delegation. Throws a usage error for an invalid address. */
export function surroundingsOf(
  { resolver, parent }: Pick<InputOf<typeof CHECK>, 'resolver' | 'parent'>,
  configured: readonly string[] = [],
): Surroundings {
  return {
    host: { dns: realDnsClient, clock: realClock },
    resolvers: resolver === undefined ? resolverAddresses(realDnsClient, configured) : [readServer(resolver)],
    parent: parent === undefined ? undefined : readServer(parent),
  }
}

async function readConfigured(
  file: string,
  apex: Name,
  text: string,
): Promise<{ readonly zone: DelegatedZone; readonly resolvers: Configuration['server']['resolvers'] }> {
  const { configuration, zones, problems } = await readConfiguration(file)
  if (configuration === undefined) {
    throw new CommandFailure(
      existsSync(file) ? `${file} has errors: see "windrose check ${file}"` : problems[0]!.message,
    )
  }
  const zone = zones.findIndex((candidate) => equalNames(candidate.apex, apex))
  if (zone < 0) {
    const known = configuration.zones.map((candidate) => candidate.apex).join(', ')
    throw new CommandFailure(`no zone "${text}" in ${file}; it has ${known || 'none'}`)
  }
  return { zone: describeZone(configuration, zones, zone), resolvers: configuration.server.resolvers }
}

/** Compares the delegation with the zone of the first name server that answers. Rejects if the parent does not answer. */
export async function checkServed(apex: Name, surroundings: Surroundings): Promise<LiveReport> {
  // With an empty zone the findings mean nothing, but the servers are those that the parent names.
  const { servers } = await checkDelegation({ apex, zones: linkZones([]), signer: undefined }, surroundings)
  const failures: string[] = []
  for (const server of servers) {
    const address = { address: server.split(' ').at(-1)!, port: surroundings.port ?? 53 }
    const zone = await readServedZone(apex, address).catch(
      (error: Error) => void failures.push(`${server}: ${error.message}`),
    )
    if (zone !== undefined) return checkDelegation(zone, surroundings)
  }
  const [message, hint] =
    servers.length === 0
      ? [
          `the parent has no name server with an address for ${formatName(apex)}`,
          'add NS and glue records there; "windrose check FILE --live ZONE" prints them',
        ]
      : [
          `no name server answers for ${formatName(apex)}: ${failures.join('; ')}`,
          'serve the zone there, and open port 53',
        ]
  return { servers, findings: [{ level: 'error', message, hint }] }
}

function readServer(text: string): { readonly address: string; readonly port: number } {
  const read = readServerAddress(text)
  if (read === undefined) throw new CommandFailure(`invalid server "${text}": write ${SERVER_EXAMPLE}`, ExitCode.usage)
  return read
}

/** The zone, with one steered name whose answers are compared. */
function describeZone(
  { services, sites, health }: Configuration,
  zones: readonly ConfiguredZone[],
  zone: number,
): DelegatedZone {
  const { apex, steered, signing, secondaries } = zones[zone]!
  const hasOwnSerials = secondaries !== undefined && health.stores.length === 0
  const delegated = { apex, zones: linkZones(zones), signer: signing?.signer, hasOwnSerials }
  const name = steered.find(({ owner, service }) => services[service] !== undefined && !isWildcard(owner))
  if (name === undefined) return delegated
  const siteOf = new Map(
    services[name.service]!.pools.flatMap(({ site, endpoints }) =>
      endpoints.flatMap(({ kind, target }) =>
        kind === 'name' ? [] : [[formatAddress(target), sites[site]!.name] as const],
      ),
    ),
  )
  const isIpv6 = !siteOf.keys().some((address) => address.includes('.'))
  const qtype = isIpv6 ? Rtype.AAAA : Rtype.A
  return {
    ...delegated,
    sample: {
      qname: name.owner,
      qtype,
      format: (records) => {
        const addresses = records.filter(({ rtype }) => rtype === qtype).map(({ rdata }) => formatAddress(rdata))
        return [...new Set(addresses.map((address) => siteOf.get(address) ?? address))].sort()
      },
    },
  }
}

/**
 * The records of a zone that a delegation depends on, as one of its name servers has them. They stand in for the configuration on
 * a machine that has none. Rejects if the server does not answer for the zone.
 */
async function readServedZone(apex: Name, server: ServerAddress): Promise<DelegatedZone> {
  const ask = async (qname: Name, qtype: number): Promise<readonly Rr[]> => {
    const { aa, answers } = await askServer({ ...server, qname, qtype, tcp: false, timeoutMs: ANSWER_MS })
    if (!aa) throw new Error('not authoritative')
    return answers.filter(({ rtype }) => rtype === qtype)
  }
  const atApex = (await Promise.all(APEX_TYPES.map((rtype) => ask(apex, rtype)))).flat()
  const hosts = atApex.flatMap(({ rtype, rdata }) => (rtype === Rtype.NS ? (nameInRdata(rtype, rdata) ?? []) : []))
  const inZone = hosts.filter((host) => isWithin(host, apex))
  const addresses = await Promise.all(inZone.flatMap((host) => [ask(host, Rtype.A), ask(host, Rtype.AAAA)]))
  const position = { file: formatName(apex), line: 1, column: 1 }
  const records = [...atApex, ...addresses.flat()].map((record): FileRr => ({ ...record, position }))
  const { zone, problems } = buildZone({ apex, steered: [], position, records })
  if (zone === undefined) throw new Error(problems[0]?.message)
  const keys = atApex
    .filter(({ rtype }) => rtype === Rtype.DNSKEY)
    .map(({ rdata }) => ({ algorithm: rdata[3]!, tag: keyTag(rdata), ...NO_PRIVATE_KEY }))
  return { apex, zones: linkZones([zone]), signer: keys.length > 0 ? { zoneKeys: [], entryKeys: keys } : undefined }
}

/** These keys are compared with DS records, and never sign. */
const NO_PRIVATE_KEY = { handle: undefined, signatureOctets: 0, hashA: 0, hashB: 0 }

const APEX_TYPES = [Rtype.SOA, Rtype.NS, Rtype.DNSKEY, Rtype.CDS]
const ANSWER_MS = 3000
