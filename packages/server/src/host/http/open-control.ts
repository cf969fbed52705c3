import { existsSync, readFileSync, truncateSync, writeFileSync } from 'node:fs'
import type { Server as HttpsServer } from 'node:https'
import { join, resolve } from 'node:path'
import { connectionShares, descriptorLimit, descriptorOf, type HeldSockets } from '@windrose/answering'
import type { Configuration } from '@windrose/config'
import type { Server } from '@windrose/core'
import {
  createControlServer,
  createMonitoringServer,
  type GuardRules,
  isLoopbackAddress,
  tokenFile,
} from '@windrose/core'
import { StartRefused } from '@windrose/snapshot'
import { type Cancel, type Disk, loadText, watchFiles } from '@windrose/system'
import type { FastifyInstance } from 'fastify'
import { listenHttp } from './listen-http.ts'

type Wanted = Configuration['control']

/** The control API of a server, with the separate address for its metrics. */
export interface ControlListeners {
  /** Opens all addresses and returns them as they are bound, the one for metrics last. Throws a ListenRefused if it cannot. */
  listen(held: HeldSockets): Promise<readonly string[]>
  /** Descriptors of its listening sockets. */
  sockets(): readonly number[]
  /** Accepts no request from now on. */
  close(): Promise<void>
}

/** Uses HTTP on loopback addresses, and HTTPS on others. Throws a StartRefused if the certificate is unusable. */
export function createControl(
  server: Server,
  { listen, tls, metrics }: Wanted,
  grants: GuardRules['grants'],
): ControlListeners {
  const pair = tls && readPair(server.host.disk, tls)
  if (tls && pair) server.apiCertificate.set({ file: tls.certFile, text: pair.cert.toString() })
  const present = (): Wanted => server.served.current.compiled.configuration.control
  const apis = listen.map((place) => {
    const isLocal = isLoopbackAddress(place.address)
    const rules: GuardRules = {
      address: place.address,
      isLocal,
      grants,
      now: server.host.clock.wallMs,
      get readers() {
        return present().readers
      },
      get proxy() {
        return present().proxy
      },
    }
    const http = createControlServer(
      server,
      rules,
      connectionShares(descriptorLimit()).control,
      isLocal ? undefined : pair,
    )
    return { http, place, what: 'the control API', setting: '"control.listen"' }
  })
  const monitored = { readiness: () => server.readiness.waitingFor(), metrics: () => server.metrics.collect() }
  const all = metrics
    ? [
        ...apis,
        {
          http: createMonitoringServer(monitored, server.host.clock),
          place: metrics,
          what: 'the metrics',
          setting: '"control.metrics"',
        },
      ]
    : apis
  const secured = apis.filter(({ place }) => !isLoopbackAddress(place.address)).map(({ http }) => http)
  const stopWatching = tls && followPair(server, tls, secured)
  let stopNoting: Cancel | undefined
  const urlsOf = (bound: readonly string[]): readonly string[] =>
    bound
      .slice(0, listen.length)
      .map((address, i) => `${isLoopbackAddress(listen[i]!.address) ? 'http' : 'https'}://${address}`)
  const noteAddresses = (urls: readonly string[]): void => {
    stopNoting?.()
    if (writeApiFile(server.stateDir, urls)) return
    stopNoting = server.host.clock.every(RETRY_MS, () => {
      if (writeApiFile(server.stateDir, urls)) stopNoting?.()
    })
  }
  return {
    listen: async (held) => {
      const bound: string[] = []
      for (const { http, place, what, setting } of all) {
        bound.push(await listenHttp(http, place, { what, setting, held }))
        // At once, because a command may be waiting at this address already.
        noteAddresses(urlsOf(bound))
      }
      logDashboard(server, present().url, urlsOf(bound))
      writeOwnFilePath(server.stateDir, resolve(server.served.current.compiled.configuration.file))
      return bound
    },
    sockets: () => all.flatMap(({ http }) => descriptorOf(http.server) ?? []),
    close: async () => {
      stopWatching?.()
      stopNoting?.()
      // Fastify does this only some time after its `close` was called.
      for (const { http } of all) {
        http.server.close()
        http.server.closeAllConnections()
      }
      await Promise.all(all.map(({ http }) => http.close()))
    },
  }
}

/** Logs where to open the dashboard, and which file has the token. The sign-in page quotes the first words of the message. */
function logDashboard({ log, stateDir }: Server, configured: string | undefined, bound: readonly string[]): void {
  // A browser cannot open a wildcard address.
  const own = bound.map((url) => url.replace(/\/\/(?:0\.0\.0\.0|\[::\]):/, '//localhost:'))
  const urls = [...new Set(configured === undefined ? own : [configured, ...own])]
  const file = tokenFile(stateDir)
  log.info(
    { component: 'server', event: 'dashboard_listening', urls, tokenFile: file },
    `dashboard at ${urls.join(', ')}; sign in with the token in ${file}`,
  )
}

/**
 * Writes the addresses for commands on this machine, such as the one that systemd runs for a reload. They use the first by default, and
 * send the server's token to no other address than these. Returns false if the disk is full.
 */
function writeApiFile(stateDir: string, urls: readonly string[]): boolean {
  const loopbackFirst = ['http:', 'https:'].flatMap((scheme) => urls.filter((url) => url.startsWith(scheme)))
  const file = join(stateDir, 'api')
  const text = `${process.pid} ${loopbackFirst.join(' ')}\n`
  try {
    // In place, because a full disk may not give back a block that the file has given up.
    writeFileSync(file, text, { mode: 0o600, flag: existsSync(file) ? 'r+' : 'w' })
    truncateSync(file, Buffer.byteLength(text))
    return true
  } catch {
    return false
  }
}

/** Tells `windrose apply` which file is a server's own, also while the server is down. The time of this file says since when. */
function writeOwnFilePath(stateDir: string, path: string): void {
  const file = join(stateDir, 'own-file')
  try {
    if (!existsSync(file) || readFileSync(file, 'utf8') !== `${path}\n`)
      writeFileSync(file, `${path}\n`, { mode: 0o600 })
  } catch {
    // On a full disk, the next start writes it.
  }
}

type Files = NonNullable<Wanted['tls']>

function readPair(disk: Disk, { certFile, keyFile }: Files): { readonly cert: Buffer; readonly key: Buffer } {
  try {
    return { cert: Buffer.from(disk.readText(certFile)), key: Buffer.from(disk.readText(keyFile)) }
  } catch (error) {
    throw new StartRefused(`cannot read the certificate of the control API: ${(error as Error).message}`, {
      cause: error,
    })
  }
}

/** Uses a renewed certificate for new connections. If it is unusable, the last one stays in use. */
function followPair({ host, log, apiCertificate }: Server, tls: Files, servers: readonly FastifyInstance[]): Cancel {
  const { certFile } = tls
  return watchFiles(host, {
    files: () => [certFile, tls.keyFile],
    intervalMs: POLL_MS,
    onChange: async () => {
      try {
        const pair = { cert: await loadText(host.disk, certFile), key: await loadText(host.disk, tls.keyFile) }
        for (const { server } of servers) (server as unknown as HttpsServer).setSecureContext(pair)
        apiCertificate.set({ file: certFile, text: pair.cert })
        log.info({ event: 'certificate_renewed', file: certFile }, `using the renewed certificate ${certFile}`)
      } catch (error) {
        const { message } = error as Error
        log.error(
          { event: 'certificate_unusable', file: certFile },
          `certificate ${certFile} not usable, keeping the last one: ${message}`,
        )
      }
    },
  })
}

const POLL_MS = 1000
const RETRY_MS = 5000
