import { closeSync } from 'node:fs'
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type HandOverRequest, handOverPath, readLines, type UpgradeOutcome } from './messages.ts'

/**
 * Asks the server with the pid `of`, which uses a state directory, to replace itself by `command`. Resolves when the new process
 * answers, or when the upgrade has failed. Only the server's own user may do this.
 */
export async function requestUpgrade(
  stateDir: string,
  command: readonly string[],
  of: number,
): Promise<UpgradeOutcome> {
  let path: string
  try {
    path = handOverPath(stateDir)
  } catch (error) {
    return { problem: `cannot open ${stateDir}: ${(error as Error).message}` }
  }
  try {
    const socket = await reach(path)
    const [line] = await new Promise<readonly string[]>((resolve) => {
      readLines(socket, (first) => resolve([first]))
      socket.once('close', () => resolve([]))
      socket.write(`${JSON.stringify({ ask: 'upgrade', command, of } satisfies HandOverRequest)}\n`)
    })
    socket.destroy()
    return line === undefined ? { problem: 'the server exited; see its log' } : JSON.parse(line)
  } catch (error) {
    return { problem: `cannot reach the server in ${stateDir}: ${(error as Error).message}` }
  } finally {
    closeSync(Number(path.split('/')[4]))
  }
}

/** Retries, because a server that has just taken over needs a moment to listen. */
async function reach(path: string): Promise<Socket> {
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const socket = connect(path)
    try {
      await new Promise<void>((resolve, reject) => {
        socket.once('connect', resolve)
        socket.once('error', reject)
      })
      return socket
    } catch (error) {
      if (waitedMs >= MAX_MS || (error as NodeJS.ErrnoException).code !== 'ECONNREFUSED') throw error
      await sleep(POLL_MS)
    }
  }
}

const POLL_MS = 100
const MAX_MS = 5000
