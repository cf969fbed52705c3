import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { connect } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { parentPort, workerData } from 'node:worker_threads'
import { composeMessage, type Name, parseMessage, queryMessage, Rtype, readName } from '@windrose/dns'
import { frameMessage } from '@windrose/dns-client'

/**
 * Thread entry point. For each name that it receives, it sends queries over many sockets until all of them have received two
 * addresses, and returns the time of the last one (hrtime in nanoseconds). It runs in its own thread, so that it does not wait
 * for the server's.
 */
const { port, sockets } = workerData as { readonly port: number; readonly sockets: number }

/** Sends a query and returns the response. */
type Ask = (query: Uint8Array) => Promise<Uint8Array>

async function openUdp(): Promise<Ask> {
  const socket = createSocket('udp4')
  socket.connect(port, '127.0.0.1')
  await once(socket, 'connect')
  return async (query) => {
    socket.send(query)
    const [response] = (await once(socket, 'message')) as [Buffer]
    return response
  }
}

/** Responses are small, so each arrives in one piece. */
async function openTcp(): Promise<Ask> {
  const socket = connect(port, '127.0.0.1')
  await once(socket, 'connect')
  return async (query) => {
    socket.write(frameMessage(query))
    const [response] = (await once(socket, 'data')) as [Buffer]
    return response.subarray(2)
  }
}

async function untilTwo(ask: Ask, qname: Name): Promise<void> {
  for (;;) {
    const response = parseMessage(await ask(composeMessage(queryMessage({ qname, qtype: Rtype.A }))))
    if ('malformed' in response) throw new Error(response.malformed)
    if (response.answers.length === 2) return
    await pause(1)
  }
}

const clients = await Promise.all([openTcp(), ...Array.from({ length: sockets }, openUdp)])
parentPort!.on('message', async (name: string) => {
  await Promise.all(clients.map((ask) => untilTwo(ask, readName(name) as Name)))
  parentPort!.postMessage(process.hrtime.bigint())
})
parentPort!.postMessage('ready')
