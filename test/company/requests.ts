import { once } from 'node:events'
import { get } from 'node:http'
import { connect } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { type Answer, askAs, listClients } from './clients.ts'
import type { Company } from './company.ts'
import { portOf } from './protocols.ts'

const PAUSE_MS = 2000
const TIMEOUT_MS = 10_000

export interface Requests {
  readonly requests: number
  /** How many have failed, by pool, or by service if there was no address. */
  readonly failures: Readonly<Record<string, number>>
}

/** Every client asks Unbound and uses the first address, again and again. The returned function ends that. */
export function makeRequests(company: Company): () => Promise<Requests> {
  const clients = listClients(company.inventory)
  const failures: Record<string, number> = {}
  let requests = 0
  let isRunning = true
  const count = async (answer: Answer): Promise<void> => {
    requests++
    if (await isServed(company, answer).catch(() => false)) return
    const where = answer.endpoints[0]?.pool ?? `${answer.service} ${answer.type} ${answer.result}`
    failures[where] = (failures[where] ?? 0) + 1
  }
  const running = (async () => {
    for (; isRunning && company.isOpen; await pause(PAUSE_MS))
      await Promise.all((await askAs(company.inventory, clients)).map(count))
    return { requests, failures }
  })()
  return () => {
    isRunning = false
    return running
  }
}

async function isServed(company: Company, { addresses: [host], endpoints }: Answer): Promise<boolean> {
  const endpoint = endpoints.find(({ address }) => address === host)
  if (endpoint === undefined || !company.isOpen) return false
  const check = endpoint.checks.find(({ type }) => !['push', 'icmp', 'dns'].includes(type))
  // Such an application has no TCP port in the lab.
  if (check === undefined) return company.conditionAt(endpoint.address) === 'healthy'
  const target = { host, port: portOf(check) }
  const limit = { signal: AbortSignal.timeout(TIMEOUT_MS) }
  if (check.type === 'http') {
    const request = get({ ...target, agent: false }).on('error', () => undefined)
    const [response] = await once(request, 'response', limit).finally(() => request.destroy())
    return response.statusCode === 200
  }
  const socket = connect(target)
  await once(socket, 'connect', limit).finally(() => socket.destroy())
  return true
}
