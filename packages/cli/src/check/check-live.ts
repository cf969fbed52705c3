import {
  type Configuration,
  type ConfiguredZone,
  readConfiguration,
  readServerAddress,
  SERVER_EXAMPLE,
} from '@windrose/config'
import { equalNames, isWildcard, Rtype, readName } from '@windrose/dns'
import { resolverAddresses } from '@windrose/dns-client'
import { printAddress } from '@windrose/ip'
import { checkDelegation, type DelegatedZone } from '@windrose/server'
import { linkZones } from '@windrose/zone'
import { count } from '../count.ts'
import { CommandFailure, ExitCode } from '../exit-code.ts'
import { print, printJson, say } from '../output.ts'

interface LiveOptions {
  readonly resolver?: string
  readonly parent?: string
  readonly json: boolean
}

/** `windrose check --live ZONE`: compares the zone's delegation on the Internet with the configuration. Returns the exit code. */
export async function checkLive(file: string, text: string, options: LiveOptions): Promise<ExitCode> {
  const { configuration, zones } = await readConfiguration(file)
  if (configuration === undefined) throw new CommandFailure(`${file} has errors: see "windrose check ${file}"`)
  const apex = readName(text.endsWith('.') ? text : `${text}.`)
  const zone = 'problem' in apex ? -1 : zones.findIndex((one) => equalNames(one.apex, apex))
  if (zone < 0) {
    const known = configuration.zones.map((one) => one.apex).join(', ')
    throw new CommandFailure(`no zone "${text}" in ${file}; it has ${known || 'none'}`)
  }
  const { resolver, parent, json } = options
  const surroundings = {
    resolvers: resolver === undefined ? resolverAddresses(configuration.server.resolvers) : [readServer(resolver)],
    parent: parent === undefined ? undefined : readServer(parent),
  }
  const { findings, servers } = await checkDelegation(describeZone(configuration, zones, zone), surroundings).catch(
    (error) => {
      throw new CommandFailure(`cannot ask the parent of ${text}: ${(error as Error).message}`, ExitCode.unreachable)
    },
  )
  const errors = findings.filter(({ level }) => level === 'error').length
  if (json) printJson({ ok: errors === 0, servers, findings })
  else {
    for (const { level, message, hint } of findings)
      say(`${level === 'warn' ? 'warning' : level}: ${message}\n    ${hint}`)
    for (const server of servers) print(`asked ${server}`)
    const warnings = findings.length - errors
    print(
      `${text}: ${findings.length === 0 ? 'delegated as configured' : `${count(errors, 'error')}, ${count(warnings, 'warning')}`}`,
    )
  }
  return errors === 0 ? ExitCode.done : ExitCode.refused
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
