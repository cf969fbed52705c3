import { chmodSync, closeSync, renameSync, rmSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { descriptorOf, descriptorsOf, FDS_MAX, sendWithSockets, type XdpAttachment } from '@windrose/answering'
import { type Build, formatBuild } from '@windrose/api'
import { STATE_FILE } from '@windrose/core'
import type { SavedFleet } from '@windrose/fleet'
import { stateFormatOf } from '@windrose/migrations'
import { type Libc, putBehind, realClock, within } from '@windrose/system'
import type { Logger } from 'pino'
import { BUILD, COMMIT, VERSION } from '../../version.ts'
import { type HandOverRequest, type HandOverState, handOverPath, readLines, type UpgradeOutcome } from './messages.ts'
import { type StartedProgram, spawnProgram } from './start-program.ts'

interface Offer {
  readonly libc: Libc
  readonly stateDir: string
  readonly log: Logger
  /** Descriptors of all sockets that this process listens on. */
  readonly sockets: () => readonly number[]
  readonly xdp?: readonly XdpAttachment[]
  readonly state: () => SavedFleet
  /** Called when the process `pid` answers queries. Resolves to the last state; then this process stops by itself. */
  readonly leaveTo: (pid: number, feedsWatchdog: boolean) => Promise<SavedFleet>
  /** The arguments of this process, for a program that replaces it; undefined if it cannot be replaced. */
  readonly args: readonly string[] | undefined
  /** How long an upgrade may take until the new process answers. */
  readonly upgradeMs: number
}

/**
 * Lets another process of the same user take over from this one, one at a time. Returns a function that ends the offer. Wait for it
 * before the exit, which would cut off a large last state.
 */
export async function offerHandOver(offer: Offer): Promise<() => Promise<void>> {
  const { libc, stateDir, log } = offer
  /** The process that has the sockets, but does not answer yet. */
  let next: ({ readonly pid: number; readonly socket: Socket } & Build) | undefined
  let upgrade: { readonly reply: (outcome: UpgradeOutcome) => void; readonly fail: (why: string) => void } | undefined
  /** The process that the last upgrade has started. */
  let startedPid: number | undefined
  let isReplaced = false
  let lastSent: Promise<boolean | undefined> | undefined

  const answer = async (socket: Socket, request: HandOverRequest): Promise<void> => {
    if (request.ask === 'upgrade') startUpgrade(socket, request.command, request.of)
    else if (request.ask === 'end') await end(socket)
    else if (request.ask === 'refuse') upgrade?.fail(request.problem)
    else if (next !== undefined) refuse(socket, `process ${next.pid} is already taking over`)
    else {
      const { pid, version, commit } = request
      next = { pid, version, commit, socket }
      log.info(
        { event: 'takeover_begun', pid, version, commit },
        `windrose ${formatBuild(next)} (pid ${pid}) is taking over`,
      )
      give(offer, socket)
    }
  }

  async function end(socket: Socket): Promise<void> {
    if (next?.socket !== socket) return
    const { pid, version, commit } = next
    isReplaced = true
    // A process that somebody has started by hand lacks the environment of the unit, so it cannot reach systemd.
    const feedsWatchdog = pid === startedPid
    lastSent = offer.leaveTo(pid, feedsWatchdog).then((last) => within(realClock, SEND_MS, send(socket, last)))
    if (!(await lastSent)) {
      const problem = `the new process (pid ${pid}) died or hangs, and the old one has already left; restart the server`
      upgrade?.reply({ problem })
      log.error({ event: 'takeover_failed', pid }, problem)
      return
    }
    upgrade?.reply({ pid, before: VERSION, commitBefore: COMMIT, version, commit })
    log.info(
      { event: 'taken_over', pid, version, commit },
      `windrose ${formatBuild(next)} (pid ${pid}) has taken over; this process exits`,
    )
  }

  function startUpgrade(socket: Socket, command: readonly string[], of: number): void {
    const reply = (outcome: UpgradeOutcome): void => {
      socket.end(`${JSON.stringify(outcome)}\n`)
    }
    if (of !== process.pid) {
      reply({ problem: 'that server runs elsewhere: run "windrose upgrade" on its own machine' })
      return
    }
    if (offer.args === undefined || upgrade !== undefined) {
      reply({ problem: upgrade ? 'an upgrade is in progress' : 'it was not started by "windrose serve"' })
      return
    }
    const fail = (why: string): void => {
      if (isReplaced || upgrade !== own) return
      upgrade = undefined
      reply({ problem: `${why}; the old server keeps running; see its log` })
    }
    const own = { reply, fail }
    upgrade = own
    let program: StartedProgram
    try {
      program = spawnProgram(libc, [...command, ...offer.args])
    } catch (error) {
      fail(`the new version does not start: ${(error as Error).message}`)
      return
    }
    startedPid = program.pid
    putBehind(program.pid)
    const latest = performance.now() + offer.upgradeMs
    let end: string | undefined
    const watch = setInterval(() => {
      end ??= program.end()
      const isLate = performance.now() > latest
      // A process may say why it gives up, so its exit counts only when its connection has been read to the end.
      if (end !== undefined && (next?.pid !== program.pid || isLate)) {
        clearInterval(watch)
        fail(`the new version exited with ${end}`)
      } else if (isLate && !isReplaced) {
        fail(`the new version did not answer within ${offer.upgradeMs / 1000} s`)
        process.kill(program.pid, 'SIGKILL')
      }
    }, POLL_MS).unref()
  }

  const server = createServer((socket) => {
    socket.on('close', () => {
      if (next?.socket !== socket || isReplaced) return
      const { pid } = next
      next = undefined
      log.warn(
        { event: 'takeover_failed', pid },
        `process ${pid} exited before it answered; this process keeps running`,
      )
    })
    readLines(socket, async (line) => {
      try {
        await answer(socket, JSON.parse(line))
      } catch (error) {
        log.error({ event: 'takeover_failed', err: error }, 'takeover failed; this process keeps running')
        socket.destroy()
      }
    })
  })
  const path = handOverPath(stateDir)
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    // Create the socket under another name and move it: closing then removes only this socket, not the one of the next process.
    server.listen(`${path}.${process.pid}`, resolve)
  })
  chmodSync(`${path}.${process.pid}`, 0o600)
  renameSync(`${path}.${process.pid}`, path)
  return async () => {
    server.close()
    if (!isReplaced) rmSync(path, { force: true })
    closeSync(Number(path.split('/')[4]))
    await lastSent
  }
}

function give({ libc, sockets, state, xdp = [] }: Offer, socket: Socket): void {
  const fds = [...sockets(), ...xdp.flatMap(descriptorsOf)]
  if (fds.length === 0) {
    sendWithSockets(libc, descriptorOf(socket)!, Uint8Array.of(0), [])
    refuse(socket, 'its UDP transport (node:dgram) cannot be handed over')
    return
  }
  for (let i = 0; i < fds.length; i += FDS_MAX) {
    const isMore = i + FDS_MAX < fds.length
    sendWithSockets(libc, descriptorOf(socket)!, Uint8Array.of(isMore ? 1 : 0), fds.slice(i, i + FDS_MAX))
  }
  void send(socket, state(), xdp)
}

/** Resolves to true when the kernel has all of it, and to false if the other side is gone. */
function send(socket: Socket, state: SavedFleet, xdp: readonly XdpAttachment[] = []): Promise<boolean> {
  const sent: HandOverState = {
    format: stateFormatOf(STATE_FILE),
    pid: process.pid,
    ...BUILD,
    state,
    ...(xdp.length > 0 && { xdp }),
  }
  const line = `${JSON.stringify(sent)}\n`
  return new Promise((resolve) => socket.write(line, (error) => resolve(!error && !socket.destroyed)))
}

function refuse(socket: Socket, problem: string): void {
  socket.end(`${JSON.stringify({ problem } satisfies HandOverState)}\n`)
}

const POLL_MS = 50
/** This process answers with its last verdicts while it waits, so a successor that hangs must not keep it. */
const SEND_MS = 30_000
