import { openSync } from 'node:fs'
import type { Socket } from 'node:net'
import type { XdpAttachment } from '@windrose/answering'
import type { Build } from '@windrose/api'
import type { SavedFleet } from '@windrose/fleet'

/** Requests of another process to the running server, each a line of JSON. */
export type HandOverRequest =
  /** The server sends the descriptors of its sockets and of AF_XDP, then a HandOverState, and keeps answering. */
  | ({ readonly ask: 'sockets'; readonly pid: number } & Build)
  /** The requesting process answers queries now: the server sends its last HandOverState and ends. */
  | { readonly ask: 'end' }
  /** The requesting process cannot take over. */
  | { readonly ask: 'refuse'; readonly problem: string }
  /**
   * The server with this pid starts the program with its own arguments, and the new process takes over. The reply is an
   * UpgradeOutcome.
   */
  | { readonly ask: 'upgrade'; readonly command: readonly string[]; readonly of: number }

/** The last state that a server hands to its successor, or why it cannot. */
export type HandOverState =
  | ({
      /** That of the state file, whose content `state` is. Readers skip the fields that they do not know. */
      readonly format: number
      readonly pid: number
      readonly state: SavedFleet
      /** Their descriptors were the last ones, in the order of `descriptorsOf`. */
      readonly xdp?: readonly XdpAttachment[]
    } & Build)
  | { readonly problem: string }

/** The result of an upgrade: the process that now answers, or why there is none. */
export type UpgradeOutcome =
  | ({ readonly pid: number; readonly before: string; readonly commitBefore?: string } & Build)
  | { readonly problem: string }

/** The UNIX socket in a state directory. Socket paths have at most 107 octets; this one always fits. */
export function handOverPath(stateDir: string): string {
  return `/proc/self/fd/${openSync(stateDir, 'r')}/takeover`
}

/**
 * Calls `onLine` for each whole line that arrives. If the other side disappears, the socket closes: errors are ignored, and so is
 * an unfinished line, which node:readline would deliver.
 */
export function readLines(socket: Socket, onLine: (line: string) => void): void {
  socket.on('error', () => undefined)
  let begun = ''
  socket.setEncoding('utf8').on('data', (text: string) => {
    const lines = text.split('\n')
    lines[0] = begun + lines[0]
    begun = lines.pop()!
    for (const line of lines) onLine(line)
  })
}
