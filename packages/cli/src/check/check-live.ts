import { existsSync } from 'node:fs'
import {
  type Configuration,
  type ConfiguredZone,
  readConfiguration,
  readServerAddress,
  SERVER_EXAMPLE,
} from '@windrose/config'
import { equalNames, isWildcard, type Name, printName, Rtype, readName } from '@windrose/dns'
import { realDnsClient, resolverAddresses } from '@windrose/dns-client'
import { printAddress } from '@windrose/ip'
import { checkDelegation, type DelegatedZone } from '@windrose/server'
import { realClock } from '@windrose/system'
import { printPlainCount } from '@windrose/text'
import { linkZones } from '@windrose/zone'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, printJson, say } from '../output.ts'
import { progress } from '../progress/progress.ts'
import type { InputOf } from '../verbs/define-verb.ts'
import type { CHECK } from '../verbs/start.ts'
import { readServedZone } from './served-zone.ts'

type Surroundings = Parameters<typeof checkDelegation>[1]
type Report = Awaited<ReturnType<typeof checkDelegation>>

/**
 * `windrose check --live ZONE`: compares the zone's delegation on the Internet with the configuration. If no file is named and there
 * is no `windrose.yaml`, it compares it with what the zone's name servers say. Returns the exit code.
 */
export async function checkLive(input: InputOf<typeof CHECK>): Promise<ExitCode> {
  const { file: named, live: text = '', resolver, parent, json } = input
  const apex = readName(text.endsWith('.') ? text : `${text}.`)
  if ('problem' in apex) throw new CommandFailure(`invalid zone "${text}": ${apex.problem}`)
  const file = named ?? (existsSync('windrose.yaml') ? 'windrose.yaml' : undefined)
  const configured = file === undefined ? undefined : await readConfigured(file, apex, text)
  const surroundings = {
    host: { dns: realDnsClient, clock: realClock },
    resolvers:
      resolver === undefined ? resolverAddresses(realDnsClient, configured?.resolvers ?? []) : [readServer(resolver)],
    parent: parent === undefined ? undefined : readServer(parent),
  }
  if (file === undefined) say('note: no windrose.yaml here: comparing the parent with what the name servers answer')
  progress('asking the parent and the name servers')
  const checked = configured ? checkDelegation(configured.zone, surroundings) : checkServed(apex, surroundings)
  const { findings, servers } = await checked.catch((error: Error) => {
    throw new CommandFailure(`cannot ask the parent of ${text}: ${error.message}`, ExitCode.unreachable)
  })
  const errors = findings.filter(({ level }) => level === 'error').length
  if (json) printJson({ ok: errors === 0, servers, findings })
  else {
    for (const { level, message, hint } of findings)
      say(`${level === 'warn' ? 'warning' : level}: ${message}\n    ${hint}`)
    for (const server of servers) print(`asked ${server}`)
    const warnings = findings.length - errors
    const fine = file === undefined ? 'the parent and the name servers agree' : 'delegated as configured'
    print(
      `${text}: ${findings.length === 0 ? fine : `${printPlainCount(errors, 'error')}, ${printPlainCount(warnings, 'warning')}`}`,
    )
  }
  return errors === 0 ? ExitCode.done : ExitCode.refused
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
  const zone = zones.findIndex((one) => equalNames(one.apex, apex))
  if (zone < 0) {
    const known = configuration.zones.map((one) => one.apex).join(', ')
    throw new CommandFailure(`no zone "${text}" in ${file}; it has ${known || 'none'}`)
  }
  return { zone: describeZone(configuration, zones, zone), resolvers: configuration.server.resolvers }
}

/** Compares the delegation with the zone of the first name server that answers. Rejects if the parent does not answer. */
export async function checkServed(apex: Name, surroundings: Surroundings): Promise<Report> {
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
          `the parent has no name server with an address for ${printName(apex)}`,
          'add NS and glue records there; with a configuration file, this command prints them',
        ]
      : [
          `no name server answers for ${printName(apex)}: ${failures.join('; ')}`,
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
  { services, sites }: Configuration,
  zones: readonly ConfiguredZone[],
  zone: number,
): DelegatedZone {
  const { apex, steered, signing } = zones[zone]!
  const delegated = { apex, zones: linkZones(zones), signer: signing?.signer }
  const name = steered.find(({ owner, service }) => services[service] !== undefined && !isWildcard(owner))
  if (name === undefined) return delegated
  const siteOf = new Map(
    services[name.service]!.pools.flatMap(({ site, endpoints }) =>
      endpoints.flatMap(({ kind, target }) =>
        kind === 'name' ? [] : [[printAddress(target), sites[site]!.name] as const],
      ),
    ),
  )
  const isIpv6 = ![...siteOf.keys()].some((address) => address.includes('.'))
  const qtype = isIpv6 ? Rtype.AAAA : Rtype.A
  return {
    ...delegated,
    sample: {
      qname: name.owner,
      qtype,
      print: (records) => {
        const addresses = records.filter(({ rtype }) => rtype === qtype).map(({ rdata }) => printAddress(rdata))
        return [...new Set(addresses.map((address) => siteOf.get(address) ?? address))].sort()
      },
    },
  }
}
