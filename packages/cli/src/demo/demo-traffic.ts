import { createSocket } from 'node:dgram'
import { type Name, ROOT, Rtype, readName } from '@windrose/dns'
import { composeQuestion } from '@windrose/nameserver'

/** Choices with their weights. */
type Weighted<Choice> = readonly (readonly [choice: Choice, weight: number])[]

/** First octets of the IPv4 space of each regional registry. Such addresses are only client subnets, never destinations. */
const REGIONS: Weighted<readonly number[]> = [
  [[77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90, 91, 92, 93, 94, 95], 32], // RIPE NCC
  [[24, 50, 66, 67, 68, 69, 70, 71, 72, 73, 74, 75, 76, 98, 99], 34], // ARIN
  [[49, 58, 59, 60, 61, 101, 103, 110, 114, 115, 117, 118, 121, 122, 124, 125], 22], // APNIC
  [[177, 179, 181, 186, 187, 189, 190, 200, 201], 8], // LACNIC
  [[41, 102, 105, 197], 4], // AFRINIC
]

const QUESTIONS: Weighted<readonly [name: string, qtype: number]> = [
  [['www.gslb.example', Rtype.A], 55],
  [['gslb.example', Rtype.A], 10],
  [['shop.app.gslb.example', Rtype.A], 8],
  [['api.gslb.example', Rtype.A], 12],
  [['canary.gslb.example', Rtype.A], 6],
  [['static.gslb.example', Rtype.A], 4],
  [['gslb.example', Rtype.MX], 2],
  [['wpad.gslb.example', Rtype.A], 3],
]

const RESOLVERS: Weighted<{ readonly address: string; readonly sendsSubnets: boolean }> = [
  [{ address: '127.0.53.1', sendsSubnets: true }, 55],
  [{ address: '127.0.54.1', sendsSubnets: true }, 30],
  [{ address: '127.0.55.1', sendsSubnets: true }, 12],
  [{ address: '127.0.56.1', sendsSubnets: false }, 3],
]

/** 200 queries a second. */
const TICK_MS = 100
const QUERIES_PER_TICK = 20

/**
 * Sends made-up queries from clients all over the world to the demo's server on loopback, so that the dashboard has traffic to
 * show. It does not keep the process alive.
 */
export function startDemoTraffic(port: number): void {
  const resolvers = RESOLVERS.map(([{ address, sendsSubnets }, weight]) => {
    // Nobody waits for these queries, so a lost one does no harm.
    const socket = createSocket('udp4').on('error', () => undefined)
    // On macOS, loopback has no other address than 127.0.0.1.
    socket.once('error', ({ syscall }: NodeJS.ErrnoException) => syscall === 'bind' && socket.bind(0, '127.0.0.1'))
    return [{ socket: socket.bind(0, address).unref(), sendsSubnets }, weight] as const
  })
  setInterval(() => {
    for (let sent = 0; sent < QUERIES_PER_TICK; sent++) {
      const { socket, sendsSubnets } = pick(resolvers)
      socket.send(composeQuery(sendsSubnets), port, '127.0.0.1')
    }
  }, TICK_MS).unref()
}

function composeQuery(hasSubnet: boolean): Uint8Array {
  const [name, qtype] = pick(QUESTIONS)
  const octets = pick(REGIONS)
  const client = { address: Uint8Array.of(octets[below(octets.length)]!, below(256), below(256), 0), length: 24 }
  const question = { qname: readName(name, ROOT) as Name, qtype, resolver: Uint8Array.of(127, 0, 0, 1) }
  return composeQuestion(hasSubnet ? { ...question, client } : question).packet
}

function pick<Choice>(choices: Weighted<Choice>): Choice {
  let left = below(choices.reduce((sum, [, weight]) => sum + weight, 0))
  for (const [choice, weight] of choices) {
    left -= weight
    if (left < 0) return choice
  }
  return choices[0]![0]
}

function below(limit: number): number {
  return Math.floor(Math.random() * limit)
}
