// @ts-check
/**
 * Asks each name server in the arguments for a name 100 times a second, from a random port each time as resolvers do. At this rate
 * ports recur while kube-proxy still knows their flows. Prints a line for each query: when it was sent, the server, and the first
 * address, the response code or "lost".
 */
import { createSocket } from 'node:dgram'

const [name = '', ...servers] = process.argv.slice(2)
const labels = name.split('.').flatMap((label) => [label.length, ...Buffer.from(label)])
const QUERY = Buffer.from([0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...labels, 0, 0, 1, 0, 1])
/**
 * The offset of the first address in a response. A compressed name, the type, the class, the TTL and the length come before the address.
 */
const ADDRESS_AT = QUERY.length + 12
const TIMEOUT_MS = 2000

setInterval(() => {
  for (const server of servers) {
    const socket = createSocket('udp4')
    const sentAt = Date.now()
    /** @param {string} outcome */
    const end = (outcome) => {
      clearTimeout(timer)
      socket.close()
      console.log(sentAt, server, outcome)
    }
    const timer = setTimeout(end, TIMEOUT_MS, 'lost')
    socket.once('message', (reply) => {
      const hasAnswer = reply.readUInt16BE(6) > 0
      end(hasAnswer ? reply.subarray(ADDRESS_AT, ADDRESS_AT + 4).join('.') : `rcode${reply.readUInt8(3) & 15}`)
    })
    socket.on('error', () => undefined).send(QUERY, 53, server)
  }
}, 10)
