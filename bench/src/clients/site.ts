import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer, type RequestListener, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { connect } from 'node:tls'
import { WITH_SBIN } from '../network/own-network.ts'
import { endProcess } from '../peers/peer.ts'
import { configureProxy, type ProxySettings } from './recipes.ts'

/** A real proxy, and an application behind it that runs in this process. */
export class Site {
  readonly #settings: Omit<ProxySettings, 'application'>
  readonly #application: Server
  #applicationPort = 0
  #proxy: ChildProcess | undefined
  #output = ''

  constructor(settings: Omit<ProxySettings, 'application'>, respond: RequestListener) {
    this.#settings = settings
    this.#application = createServer({ keepAliveTimeout: 0 }, respond)
  }

  get address(): string {
    return this.#settings.address
  }

  async start(): Promise<void> {
    await this.startApplication()
    await this.startProxy()
  }

  async startApplication(): Promise<void> {
    if (this.#application.listening) return
    await once(this.#application.listen(this.#applicationPort, this.address), 'listening')
    this.#applicationPort = (this.#application.address() as AddressInfo).port
  }

  /** It finishes the requests that it has begun. */
  stopApplication(): Promise<void> {
    return new Promise((resolve) => {
      const closing = setInterval(() => this.#application.closeIdleConnections(), 20)
      this.#application.close(() => {
        clearInterval(closing)
        resolve()
      })
    })
  }

  killApplication(): void {
    this.#application.close().closeAllConnections()
  }

  /** Resolves when the proxy accepts connections. Throws with its output if it ends, or speaks another version of HTTP. */
  async startProxy(): Promise<void> {
    if (this.#isProxyRunning()) return
    const { folder, hasHttp2 } = this.#settings
    const file = join(folder, 'configuration')
    const application = `${this.address}:${this.#applicationPort}`
    const { text, program, args } = configureProxy({ ...this.#settings, application }, file)
    mkdirSync(folder, { recursive: true })
    writeFileSync(file, text)
    this.#proxy = spawn(program, args, { stdio: ['ignore', 'ignore', 'pipe'], env: WITH_SBIN })
    this.#proxy.stderr!.on('data', (octets) => {
      this.#output = (this.#output + octets).slice(-OUTPUT_MAX)
    })
    await once(this.#proxy, 'spawn')
    for (const end = performance.now() + START_MS; this.#isProxyRunning() && performance.now() < end; await pause(50)) {
      const isHttp2 = await this.#offersHttp2()
      if (isHttp2 === hasHttp2) return
      if (isHttp2 !== undefined) break
    }
    throw new Error(
      `${program} does not serve ${hasHttp2 ? 'HTTP/2' : 'HTTP/1.1'} at ${this.address}:\n${this.#output}`,
    )
  }

  /** Only for nginx. */
  reloadProxy(): void {
    this.#proxy?.kill('SIGHUP')
  }

  async stopProxy(): Promise<void> {
    if (this.#proxy !== undefined) await endProcess(this.#proxy)
  }

  async stop(): Promise<void> {
    this.killApplication()
    await this.stopProxy()
  }

  #isProxyRunning(): boolean {
    return this.#proxy?.exitCode === null && this.#proxy.signalCode === null
  }

  /** Undefined while it takes no connection. */
  #offersHttp2(): Promise<boolean | undefined> {
    const { address: host, port, host: servername } = this.#settings
    const socket = connect({ host, port, servername, ALPNProtocols: ['h2', 'http/1.1'], rejectUnauthorized: false })
    return once(socket, 'secureConnect')
      .then(
        () => socket.alpnProtocol === 'h2',
        () => undefined,
      )
      .finally(() => socket.destroy())
  }
}

const OUTPUT_MAX = 4000
const START_MS = 60_000
