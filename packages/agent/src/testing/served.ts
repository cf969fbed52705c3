import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import {
  CHECK_DEFAULTS,
  type Check,
  HTTP_DEFAULTS,
  makeProbeTarget,
  type ProbedCheck,
  type ProbeResult,
} from '@windrose/health'
import { CheckFiles } from '../probes/check-files.ts'
import { probe } from '../probes/probe.ts'
import type { ProbeHooks, ProbeSurroundings } from '../probes/probing.ts'
import { createTrustStore } from '../probes/tls/trust-store.ts'

/** Longer than any probe takes that gets an answer, on any machine. */
const TIMEOUT_MS = 20_000

/** The servers of a test file. They are stopped after each test, with their connections. */
export function useServers(): Servers {
  const servers = new Set<Server>()
  const sockets = new Set<Socket>()
  const close = async () => {
    for (const socket of sockets) socket.destroy()
    await Promise.all([...servers].map((server) => new Promise((resolve) => server.close(resolve))))
    servers.clear()
  }
  afterEach(close)
  const listen: Servers['listen'] = async (server, address = '127.0.0.1', port = 0) => {
    servers.add(server)
    server.on('connection', (socket: Socket) => {
      sockets.add(socket)
      socket.on('error', () => undefined)
      socket.on('close', () => sockets.delete(socket))
    })
    await new Promise<void>((resolve) => server.listen(port, address, resolve))
    return (server.address() as AddressInfo).port
  }
  return {
    listen,
    close,
    serve: (onSocket, address) =>
      listen(
        createServer((socket) => {
          // A socket that is not read never notices that the other side has closed.
          socket.resume()
          onSocket(socket)
        }),
        address,
      ),
    untilNoSockets: async () => {
      const deadline = Date.now() + TIMEOUT_MS
      while (sockets.size > 0) {
        if (Date.now() > deadline) throw new Error(`${sockets.size} connections were left open`)
        await new Promise((resolve) => setTimeout(resolve, 2))
      }
    },
  }
}

export interface Servers {
  /** Returns the port. */
  listen(server: Server, address?: string, port?: number): Promise<number>
  serve(onSocket: (socket: Socket) => void, address?: string): Promise<number>
  /** Stops all servers and their connections. */
  close(): Promise<void>
  /** Resolves when every client has disconnected. */
  untilNoSockets(): Promise<void>
}

/** Accepts any file by its full path. */
const localFiles = new CheckFiles(async (path) => path)

const SURROUNDINGS: ProbeSurroundings = {
  now: Date.now,
  trust: createTrustStore(localFiles),
  localFiles,
  resolveName: async (name) => {
    if (name === 'nowhere.test') return { failure: 'nowhere.test has no address (NXDOMAIN)' }
    if (name === 'untold.test') return { ownTrouble: 'the prober\u2019s resolver does not answer' }
    if (name === 'slow.test') return new Promise(() => undefined)
    return { address: '127.0.0.1' }
  },
}

/** A check with only its type and the settings of the test. */
type Written<Type extends Check['type']> = { readonly type: Type } & Partial<Extract<ProbedCheck, { type: Type }>>

/** Probes an address once. A name that ends with `.test` resolves to 127.0.0.1. */
export function runProbe<Type extends ProbedCheck['type']>(
  check: Written<Type>,
  address = '127.0.0.1',
  signal: AbortSignal = new AbortController().signal,
  surroundings: Partial<ProbeSurroundings> = {},
  hooks: ProbeHooks = {},
): Promise<ProbeResult> {
  const family = address.endsWith('.test') ? 'name' : address.includes(':') ? 'ipv6' : 'ipv4'
  const http = check.type === 'http' || check.type === 'https' ? { ...HTTP_DEFAULTS, headers: {} } : {}
  const complete = { ...CHECK_DEFAULTS, ...http, name: 'c', timeoutMs: TIMEOUT_MS, ...check } as unknown as Check
  return probe(makeProbeTarget(address, family, complete), { ...SURROUNDINGS, ...surroundings }, signal, hooks)
}

/**
 * Expects a probe to fail for a reason. A reason that ends with `in time` is reported at the timeout. The timeout is then raised
 * until the probe gets as far as the reason says, because machines may be slow.
 */
export async function expectFailure<Type extends ProbedCheck['type']>(
  check: Written<Type>,
  reason: string,
  address?: string,
): Promise<void> {
  const isTimeout = reason.endsWith(' in time')
  for (let timeoutMs = isTimeout ? 50 : TIMEOUT_MS; ; timeoutMs *= 4) {
    const result = await runProbe({ ...check, timeoutMs } as Written<Type>, address)
    const expected = reason.replace('in time', `within ${timeoutMs} ms`)
    if (result.reason !== expected && timeoutMs < TIMEOUT_MS) continue
    expect(result).toMatchObject({ outcome: 'failure', reason: expected })
    expect(result.kind === 'silent').toBe(SILENT_REASONS.test(expected))
    expect(result.kind === 'closed').toBe(/^connection (refused|reset|closed)/.test(expected))
    return
  }
}

const SILENT_REASONS =
  /^(no connection within|no echo reply|no answer over UDP|connection timed out|(host|network) unreachable)/
