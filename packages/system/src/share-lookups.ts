import dns from 'node:dns'
import { isIP } from 'node:net'

/**
 * From now on, connections of this process that need the same name share one look-up. While the resolver is slow or fails, they
 * use the last address.
 *
 * getaddrinfo cannot be cancelled, and Node runs only two slow look-ups at a time: without this, the attempts to reach a lost
 * store block those for all other names. It replaces `dns.lookup`, because ioredis has no such option for all its connections.
 */
export function shareLookups(): void {
  if (isShared) return
  isShared = true
  const lookup = dns.lookup as (...args: unknown[]) => void
  const running = new Map<string, Promise<Found>>()
  const known = new Map<string, Found>()

  async function find(args: readonly unknown[]): Promise<Found> {
    const key = JSON.stringify(args)
    let finding = running.get(key)
    if (finding === undefined) {
      finding = new Promise((resolve) => lookup(...args, (...found: Found) => resolve(found)))
      running.set(key, finding)
      void finding.then((found) => {
        running.delete(key)
        if (found[0] === null) known.set(key, found)
      })
    }
    const last = known.get(key)
    if (last === undefined) return finding
    const late = new Promise<Found>((resolve) => setTimeout(resolve, SLOW_MS, last).unref())
    const found = await Promise.race([finding, late])
    return found[0] === null || found[0].code === 'ENOTFOUND' ? found : last
  }

  Object.assign(dns, {
    lookup: (...args: [name: string, ...options: unknown[], callback: (...found: Found) => void]) => {
      // Node also asks for addresses, such as those that datagrams are sent to.
      if (isIP(args[0])) return lookup(...args)
      const callback = args.pop() as (...found: Found) => void
      void find(args).then((found) => callback(...found))
    },
  })
}

/** What `dns.lookup` passes to its callback. */
type Found = [error: NodeJS.ErrnoException | null, ...addresses: unknown[]]

let isShared = false
/** Well below the time limit of a connection. */
const SLOW_MS = 500
