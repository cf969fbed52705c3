import { formatSocketAddress, isLoopback, readAddress, readSocketAddress, type SocketAddress } from '@windrose/ip'
import { type FleetKeys, readFleetKeys, readPrivateKey, readRedisUrl } from '@windrose/system'
import { type Compilation, reportAtKey, reportError } from '../compilation.ts'
import { localDirOf } from '../files/local-file.ts'
import { readOwnFile, readSecretFile } from '../files/own-file.ts'
import type { CompiledViews } from '../geo/compile-views.ts'
import { withoutUndefined } from '../values/without-undefined.ts'
import { compileStores } from './compile-stores.ts'
import type { HealthConfiguration } from './health-configuration.ts'
import { ROOT_SERVERS } from './root-servers.ts'

/**
 * How this server takes part in the fleet. A server that listens on loopback only, and not for a proxy, is taken for a test and
 * sends no queries to other machines.
 */
export function compileHealth(
  compilation: Compilation,
  { vantages, views, listen }: CompiledViews & { readonly listen: readonly SocketAddress[] },
): HealthConfiguration {
  const { health, server } = compilation.settings
  const isTest = listen.every(isLoopback) && server.proxy_protocol === undefined
  const { members, ...keyFiles } = compileKeys(compilation)
  if (!isTest) warnOfWeakFleet(compilation, members)
  else if (health.control === undefined) warnOfMissingControl(compilation)
  return {
    stores: compileStores(compilation),
    namespace: health.namespace,
    vantage: health.vantage,
    name: health.name,
    control:
      health.control?.flatMap((text, i) => compileControlServer(compilation, text, i)) ?? (isTest ? [] : ROOT_SERVERS),
    ...keyFiles,
    ...withoutUndefined({ localDir: localDirOf(compilation) }),
    rampMs: health.ramp,
    vantages,
    views,
  }
}

/** `members` is the content of `health.keys`, if that can be read. */
function compileKeys(
  compilation: Compilation,
): Pick<HealthConfiguration, 'keysFile' | 'signingKeyFile'> & { readonly members: FleetKeys | undefined } {
  const { keys, signing_key: signingKey } = compilation.settings.health
  let members: FleetKeys | undefined
  const read = (key: 'keys' | 'signing_key', name: string, readText: (text: string) => object): string => {
    const path = ['health', key]
    const { file, text } =
      key === 'keys'
        ? readOwnFile(compilation, path, name, 'error')
        : readSecretFile(compilation, path, name, 'error if it exists')
    const content = text === undefined ? {} : readText(text)
    if ('problem' in content) reportError(compilation, path, `${file}: ${content.problem}`)
    else if (content instanceof Map) members = content
    return file
  }
  if (keys !== undefined && signingKey === undefined) {
    const message = '"keys" needs "signing_key" as well: other servers would ignore this one'
    reportAtKey(compilation, {
      severity: 'error',
      path: ['health', 'keys'],
      message,
      hint: 'windrose keys fleet makes both',
    })
  }
  if (compilation.settings.revisions && compilation.settings.health.stores.length > 0 && keys === undefined) {
    const message = 'needs "health.keys" and "health.signing_key": revisions travel through the stores only signed'
    reportAtKey(compilation, {
      severity: 'error',
      path: ['revisions'],
      message,
      hint: 'windrose keys fleet makes both',
    })
  }
  return {
    ...(keys === undefined ? {} : { keysFile: read('keys', keys, readFleetKeys) }),
    ...(signingKey === undefined ? {} : { signingKeyFile: read('signing_key', signingKey, readPrivateKey) }),
    members,
  }
}

function compileControlServer(compilation: Compilation, text: string, i: number): string[] {
  const read = readSocketAddress(text)
  if (!('problem' in read) && read.port > 0) return [formatSocketAddress(read)]
  const path = ['health', 'control', i]
  if ('problem' in read) reportError(compilation, path, read.problem, read.hint)
  else reportError(compilation, path, 'needs a port other than 0')
  return []
}

/** A server with a store on another machine votes in a real fleet, whatever it listens on. */
function warnOfMissingControl(compilation: Compilation): void {
  const isElsewhere = ({ url }: { readonly url: string }): boolean => {
    const read = readRedisUrl(url)
    return 'hosts' in read && read.hosts.some(({ host }) => !isOwnHost(host))
  }
  if (!compilation.settings.health.stores.some(isElsewhere)) return
  reportAtKey(compilation, {
    severity: 'warning',
    path: ['health', 'stores'],
    message:
      'health.control is off because "listen" has only loopback addresses: if this server is cut off, it takes healthy sites for down',
    hint: 'behind a proxy, set server.proxy_protocol; or list DNS servers outside in health.control, or [] for a test',
  })
}

function isOwnHost(host: string): boolean {
  return host === 'localhost' || (readAddress(host) !== undefined && isLoopback({ address: host }))
}

/** Warns of what makes a fleet with stores unsafe, as far as the files show it. */
function warnOfWeakFleet(compilation: Compilation, members: FleetKeys | undefined): void {
  const { health, sites } = compilation.settings
  const warn = (message: string, hint: string): void =>
    reportAtKey(compilation, { severity: 'warning', path: ['health', 'stores'], message, hint })
  const [first] = health.stores
  if (first === undefined) return
  if (health.vantage === undefined) {
    const message = 'health.vantage is missing: each server gets its own vote, so one site can outvote the others'
    warn(message, 'set it to the place of this server, such as the name of its site')
  }
  // With revisions, the lack of keys is an error.
  if (health.keys === undefined && !compilation.settings.revisions) {
    const message = 'health.keys is missing: anyone who can write to a store can steer the answers'
    warn(message, 'make keys with "windrose keys fleet", and set health.keys and health.signing_key')
  }
  // Sentinels and clusters may be spread over several sites.
  if (health.stores.length === 1 && /^rediss?:/.test(first.url)) {
    const message = 'a single store: if it is lost together with a site, each server has only its own checks'
    warn(message, 'add a second one at another site')
  }
  const named = Object.keys(health.vantages)
  const places = new Set(named.length > 0 ? named : Object.keys(sites))
  if (health.vantage !== undefined) places.add(health.vantage)
  for (const member of members?.keys() ?? []) places.add(member.replace(/^\w+:|\/.*/g, ''))
  if (places.size === 2) {
    const message = `two vantages (${[...places].join(', ')}) cannot tell a wrong report from a broken site: where they disagree, the site in doubt gets no clients`
    warn(
      message,
      'run "windrose agent" at any third location, and add its key to health.keys, or list all three in health.vantages',
    )
  }
}
