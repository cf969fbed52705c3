import { once } from 'node:events'
import { createServer, type IncomingMessage, request, type Server, type ServerResponse } from 'node:http'
import { createServer as createTlsServer, request as requestOverTls } from 'node:https'
import type { AddressInfo } from 'node:net'

interface WebProxyOptions {
  /** With it, the proxy and the server behind it both use TLS. */
  readonly tls?: { readonly key: Buffer; readonly cert: Buffer; readonly ca: Buffer }
  /** The address from which the proxy connects. */
  readonly localAddress?: string
}

/** A reverse proxy on loopback, between a browser and the control API. It passes the header `Host` on, as the manual asks. */
export class WebProxy {
  /** The user whom the proxy names in `X-Remote-User`. */
  user: string | undefined
  /** Answers in place of the server, as a proxy does whose user is not signed in. */
  refuse: ((response: ServerResponse) => void) | undefined
  readonly #server: Server
  readonly #scheme: string
  /** The requests that may still get data. Undefined while new requests get none either. */
  #served: WeakSet<IncomingMessage> | undefined = new WeakSet()

  private constructor(target: string, { tls, localAddress }: WebProxyOptions) {
    const forward = (asked: IncomingMessage, response: ServerResponse): void => {
      this.#served?.add(asked)
      const isSilent = (): boolean => !this.#served?.has(asked)
      if (isSilent()) return
      if (this.refuse !== undefined) {
        this.refuse(response)
        return
      }
      const headers = { ...asked.headers, ...(this.user && { 'x-remote-user': this.user }) }
      const options = { method: asked.method, headers, localAddress, ca: tls?.ca, agent: false }
      const upstream = (tls ? requestOverTls : request)(`${target}${asked.url}`, options, (answer) => {
        if (isSilent()) return
        response.writeHead(answer.statusCode!, { ...answer.headers, connection: 'keep-alive' })
        answer.on('data', (chunk) => isSilent() || response.write(chunk))
        answer.on('close', () => isSilent() || (answer.complete ? response.end() : response.destroy()))
      })
      upstream.on(
        'error',
        () => isSilent() || (response.headersSent ? response.destroy() : response.writeHead(502).end()),
      )
      response.on('close', () => upstream.destroy())
      asked.pipe(upstream)
    }
    this.#scheme = tls ? 'https' : 'http'
    this.#server = tls ? createTlsServer({ key: tls.key, cert: tls.cert }, forward) : createServer(forward)
  }

  static async start(target: string, options: WebProxyOptions = {}): Promise<WebProxy> {
    const proxy = new WebProxy(target, options)
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening')
    return proxy
  }

  get url(): string {
    return `${this.#scheme}://127.0.0.1:${(this.#server.address() as AddressInfo).port}`
  }

  /** Lets all running requests fall silent for good, without closing them. New ones are silent too, until `recover` is called. */
  fallSilent(): void {
    this.#served = undefined
  }

  recover(): void {
    this.#served = new WeakSet()
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections()
    await once(this.#server.close(), 'close')
  }
}
