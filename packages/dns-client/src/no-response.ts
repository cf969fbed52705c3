import type { ServerAddress } from './server-address.ts'

/** No usable response arrived. The message names the server; `cause` is the error of the socket, if there was one. */
export class NoResponse extends Error {
  /** The reason, without the server. */
  readonly reason: string
  declare readonly cause: NodeJS.ErrnoException | undefined

  constructor({ address, port }: ServerAddress, why: string | Error) {
    const reason = typeof why === 'string' ? why : why.message
    super(`no answer from ${address} port ${port}: ${reason}`, typeof why === 'string' ? {} : { cause: why })
    this.reason = reason
  }
}
