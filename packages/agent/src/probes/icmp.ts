import { randomBytes } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { closeSync } from 'node:fs'
import { isIP } from 'node:net'
import type { IcmpCheck } from '@windrose/health'
import { readAddress } from '@windrose/ip'
import { printableText } from '@windrose/text'
import { hasUsableSource } from './connection.ts'
import { endWithError } from './error-reason.ts'
import { openIcmpSocket } from './icmp-socket.ts'
import type { Probing } from './probing.ts'
import { runProgram } from './run-program.ts'

/** Sends one echo request, through its own socket if the kernel allows it, otherwise with the `ping` program. */
export async function probeIcmp(probing: Probing, check: IcmpCheck): Promise<void> {
  const { attempt, address } = probing
  if (!hasUsableSource(probing, check)) return
  attempt.awaitPacket('no echo reply')
  const family = isIP(address) === 6 ? 6 : 4
  const source = check.sourceAddress === undefined ? undefined : readAddress(check.sourceAddress)
  const opened = await openIcmpSocket(family, source)
  if ('problem' in opened) {
    if (!attempt.isOver) pingWithProgram(probing, check, opened.problem)
  } else if (attempt.isOver) closeSync(opened.fd)
  else {
    try {
      pingOverSocket(probing, family, opened.fd)
    } catch (error) {
      closeSync(opened.fd)
      endWithError(attempt, error)
    }
  }
}

function pingOverSocket({ attempt, address }: Probing, family: 4 | 6, fd: number): void {
  const payload = randomBytes(16)
  const socket = createSocket(family === 6 ? 'udp6' : 'udp4')
  socket.on('error', (error) => endWithError(attempt, error))
  socket.on('message', (message) => {
    if (isEchoReply(family, message, payload)) attempt.succeed('echo reply')
  })
  socket.bind({ fd, exclusive: true }, () => {
    attempt.onEnd(() => socket.close())
    if (attempt.isOver) return
    // On a connected socket "host unreachable" is reported. ICMP has no ports, but Node requires one.
    socket.connect(ANY_PORT, address, (error?: Error) => {
      if (error !== undefined && error !== null) endWithError(attempt, error)
      else if (!attempt.isOver) socket.send(composeEchoRequest(family, payload))
    })
  })
}

const ANY_PORT = 1

/** Echo messages of ICMP (RFC 792) and ICMPv6 (RFC 4443 section 4). They differ only in their types. */

const TYPES = { 4: { request: 8, reply: 0 }, 6: { request: 128, reply: 129 } } as const

const HEADER_LENGTH = 8

/** An echo request with sequence number 1. The kernel fills in the checksum and identifier. */
export function composeEchoRequest(family: 4 | 6, payload: Buffer): Buffer {
  const header = Buffer.alloc(HEADER_LENGTH)
  header[0] = TYPES[family].request
  header.writeUInt16BE(1, 6)
  return Buffer.concat([header, payload])
}

/** Whether a message is the reply to the request with this payload. */
export function isEchoReply(family: 4 | 6, message: Buffer, payload: Buffer): boolean {
  return message[0] === TYPES[family].reply && message[1] === 0 && message.subarray(HEADER_LENGTH).equals(payload)
}

/**
 * Sends one echo request with iputils' ping, which has the privilege that the agent lacks. `why` is the reason why the agent
 * could not send it itself. It is reported if ping fails as well.
 */
function pingWithProgram({ attempt, address }: Probing, check: IcmpCheck, why: string): void {
  const source = check.sourceAddress === undefined ? [] : (['-I', check.sourceAddress] as const)
  const wholeSeconds = String(Math.ceil(check.timeoutMs / 1000))
  const argv = ['ping', '-n', '-c', '1', '-W', wholeSeconds, ...source, address] as const
  runProgram(attempt, argv, { PATH: process.env['PATH'], LC_ALL: 'C' }, (end) => {
    if ('problem' in end) attempt.giveUp(`${why}, and ${end.problem}`)
    else if (end.code === 0) attempt.succeed('echo reply')
    else if (end.code === 1) attempt.fail('no echo reply', 'silent')
    else attempt.giveUp(`${why}, and ping failed: ${printableText(end.stderr) || `exit code ${end.code}`}`)
  })
}
