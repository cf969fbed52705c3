import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'

/** Calls `onLine` for each line that arrives. Errors are ignored: if the other side disappears, the socket closes. */
export function readLines(socket: Socket, onLine: (line: string) => void): void {
  socket.on('error', () => undefined)
  createInterface({ input: socket })
    .on('line', onLine)
    .on('error', () => undefined)
}
