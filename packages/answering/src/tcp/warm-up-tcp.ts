import { once } from 'node:events'
import { connect } from 'node:net'
import type { TcpLimits } from '../threads/thread-data.ts'
import { TcpConnections } from './tcp-connections.ts'
import { TcpListener } from './tcp-listener.ts'

/**
 * Answers some connections of its own. The first ones take many times as long as later ones, because V8 has to compile what they
 * need.
 */
export async function warmUpTcp(
  answer: ConstructorParameters<typeof TcpConnections>[0],
  limits: TcpLimits,
): Promise<void> {
  const connections = new TcpConnections(answer, limits, () => undefined)
  const listener = new TcpListener({ address: '127.0.0.1', family: 4, port: 0 }, connections)
  try {
    const { port } = await listener.listen()
    for (let i = 0; i < CONNECTIONS; i++) {
      const socket = connect(port, '127.0.0.1').end(QUERY)
      await once(socket.resume(), 'close')
    }
  } catch {
    // Without a loopback interface the first clients wait a little.
  }
  listener.close()
  connections.close()
}

const CONNECTIONS = 20
/** A query for the A records of the root, after its length. The answer is REFUSED. */
const QUERY = Uint8Array.of(0, 17, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 1)
