import type { PortCheck } from '@windrose/health'
import { openConnection } from './connection.ts'
import { endWithError } from './error-reason.ts'
import type { IdleConnection, Probing } from './probing.ts'
import type { Connection, TlsRequest } from './tls/connection.ts'

/** Leaves the connection open for the next probe. Call it after a complete response, and before the probe ends. */
export type KeepConnection = () => void

/** Like `openConnection`, but takes the connection that the last probe has left, if any. `keep` is undefined if none is wanted. */
export function reuseConnection(
  probing: Probing,
  check: PortCheck,
  tls: TlsRequest | undefined,
  onOpen: (connection: Connection, keep: KeepConnection | undefined) => void,
): void {
  const { attempt, reuse } = probing
  if (reuse === undefined)
    return void openConnection(probing, check, { tls }, (connection) => onOpen(connection, undefined))
  const use = (open: OpenConnection): void => {
    const keep = (): void => {
      attempt.spareSockets()
      reuse.left = open
    }
    attempt.beginExchange()
    // Only the `Date` of each reply makes such a certificate valid.
    onOpen(open.connection, open.connection.dates === undefined ? keep : undefined)
  }
  const { idle } = reuse
  if (idle === undefined)
    openConnection(probing, check, { tls }, (connection) => use(new OpenConnection(connection, probing.address)))
  else if (!(idle instanceof OpenConnection) || idle.address !== probing.address)
    attempt.giveUp('the name has another address')
  else {
    attempt.onError(idle.connection.socket, (error) => endWithError(attempt, error))
    use(idle)
  }
}

class OpenConnection implements IdleConnection {
  readonly connection: Connection
  readonly address: string

  constructor(connection: Connection, address: string) {
    this.connection = connection
    this.address = address
  }

  get isOpen(): boolean {
    return this.connection.socket.readyState === 'open' && !this.connection.socket.destroyed
  }

  close(): void {
    this.connection.socket.destroy()
  }
}
