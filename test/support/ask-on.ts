import { setTimeout as sleep } from 'node:timers/promises'
import { TcpClient } from './tcp-client.ts'
import { composeQuery, UdpClient } from './udp-client.ts'

/**
 * Queries the address of a name over UDP and TCP until it is stopped. Returns the number of queries, and of those without an
 * answer.
 */
export function askOn(port: number, name: string): () => Promise<{ asked: number; lost: number }> {
  const client = new UdpClient('127.0.0.1', port)
  let asked = 0
  let lost = 0
  let isOver = false
  const ask = async (once: () => Promise<boolean>): Promise<void> => {
    while (!isOver) {
      asked++
      if (!(await once())) lost++
      await sleep(5)
    }
  }
  const overTcp = async (): Promise<boolean> => {
    const connection = await TcpClient.open('127.0.0.1', port).catch(() => undefined)
    connection?.send(composeQuery({ name }))
    const responses = await connection?.received(1)
    connection?.close()
    return responses?.length === 1
  }
  const all = [1, 2, 3, 4].map(() => ask(async () => (await client.ask({ name })) !== undefined)).concat(ask(overTcp))
  return async () => {
    isOver = true
    await Promise.all(all)
    client.close()
    return { asked, lost }
  }
}
