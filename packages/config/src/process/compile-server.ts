import { availableParallelism } from 'node:os'
import { resolve } from 'node:path'
import {
  buildPrefixList,
  formatSocketAddress,
  isLoopback,
  readPrefix,
  readServerAddress,
  SERVER_EXAMPLE,
  type SocketAddress,
} from '@windrose/ip'
import type { TsigKey } from '@windrose/nameserver'
import { type Compilation, reportError } from '../compilation.ts'
import type { ServerConfiguration } from '../configuration.ts'
import { readCompiledSecret } from '../files/own-file.ts'
import { prefixListOrNone, readPrefixes } from '../geo/read-prefixes.ts'
import type { ServerSettings } from '../schema/server.ts'
import { relativeFile } from '../values/relative-file.ts'
import type { Secondaries } from '../zones/compile-secondaries.ts'
import type { TransferredZone } from '../zones/compile-transfer.ts'
import type { UpdateRule } from '../zones/compile-updates.ts'

/** Each UDP thread takes about 15 MB, and Node.js misses some CPU limits, so a large host could exhaust a small container. */
const DEFAULT_THREADS_MAX = 4

/** How queries are received and answered. On machines with several cores, one core is left for everything except UDP. */
export function compileServer(
  compilation: Compilation,
  listen: readonly SocketAddress[],
  transfers: readonly TransferredZone[],
  secondaries: readonly Secondaries[],
  updates: readonly UpdateRule[],
): ServerConfiguration {
  const { server } = compilation.settings
  const idleTimeoutMs = server.tcp.idle_timeout
  return {
    udpThreads: server.udp_threads ?? Math.min(Math.max(1, availableParallelism() - 1), DEFAULT_THREADS_MAX),
    xdp: [...new Set(server.xdp)],
    stopDelayMs: server.stop_delay,
    resolvers: compileResolvers(compilation, server.resolvers),
    ...compileOwnChecks(server, listen),
    tcp: { maxConnections: server.tcp.max_connections, idleTimeoutMs },
    ...(server.query_log !== undefined && {
      queryLog: {
        file: resolve(relativeFile(compilation.document.source.file, server.query_log.file)),
        oneIn: server.query_log.one_in,
      },
    }),
    settings: {
      udpPayload: server.edns_payload,
      clientSubnet: server.ecs !== false,
      ...(typeof server.ecs !== 'boolean' && {
        subnetResolvers: buildPrefixList(readPrefixes(compilation, ['server', 'ecs'], server.ecs)),
      }),
      nsid: octetsOf(server.nsid),
      version: octetsOf(server.chaos.version),
      hostname: octetsOf(server.chaos.id),
      cookieSecrets: server.cookie_secrets.flatMap((name, i) => compileCookieSecret(compilation, name, i)),
      rateLimit: {
        ...server.rate_limit,
        exempt: prefixListOrNone(
          readPrefixes(compilation, ['server', 'rate_limit', 'exempt'], server.rate_limit.exempt),
        ),
      },
      primaries: prefixListOrNone(
        transfers.flatMap(({ primaries }) => primaries.map(({ address }) => readPrefix(address)!.prefix)),
      ),
      tsigKeys: [...transfers, ...secondaries, ...updates].flatMap(({ key }): readonly TsigKey[] =>
        key === undefined ? [] : [key],
      ),
      ...(updates.length > 0 && {
        takesUpdates: true,
        siteKeys: updates.flatMap(({ site, networks: _, ...rule }) => (site === undefined ? [] : { ...rule, site })),
      }),
      tcpKeepalive: Math.min(65535, Math.floor(idleTimeoutMs / 100)),
    },
  }
}

/** A server that listens only on loopback is taken for a trial, and sends no query that it was not told to send. */
function compileOwnChecks(
  { check_delegation: whole, check_ds: ds, check_name_servers: nameServers }: ServerSettings,
  listen: readonly SocketAddress[],
): Pick<ServerConfiguration, 'checkDelegationMs' | 'checkDsMs' | 'checksNameServers' | 'impliedChecks'> {
  const isTrial = listen.every(isLoopback)
  // Both keys say what the parent is asked, so either one replaces the default.
  const impliedChecks = {
    delegation: !isTrial && whole === undefined && ds === undefined,
    nameServers: !isTrial && nameServers === undefined,
  }
  const msOf = (interval: typeof whole): number | undefined => (typeof interval === 'number' ? interval : undefined)
  return {
    checkDelegationMs: impliedChecks.delegation ? CHECK_DELEGATION_MS : msOf(whole),
    checkDsMs: msOf(ds),
    checksNameServers: nameServers ?? impliedChecks.nameServers,
    impliedChecks,
  }
}

const CHECK_DELEGATION_MS = 300_000

function compileCookieSecret(compilation: Compilation, name: string, i: number): Uint8Array[] {
  const path = ['server', 'cookie_secrets', i]
  const { file, text } = readCompiledSecret(compilation, path, name, 'error')
  if (text === undefined) return []
  if (/^[0-9a-fA-F]{32}\s*$/.test(text)) return [Uint8Array.from(Buffer.from(text.trim(), 'hex'))]
  reportError(compilation, path, `${file} does not hold 32 hexadecimal digits`, 'make one with "openssl rand -hex 16"')
  return []
}

function compileResolvers(compilation: Compilation, resolvers: ServerSettings['resolvers']): readonly string[] {
  return resolvers.flatMap((text, i) => {
    const read = readServerAddress(text)
    if (read !== undefined) return [formatSocketAddress(read)]
    const message = `"${text}" is not the address of a resolver`
    reportError(compilation, ['server', 'resolvers', i], message, SERVER_EXAMPLE)
    return []
  })
}

function octetsOf(text: string | undefined): Uint8Array {
  return new TextEncoder().encode(text ?? '')
}
