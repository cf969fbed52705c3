import { formatListenAddress, ListenError } from '../listen-error.ts'
import type { ThreadSupervisor } from '../supervisor/thread-supervisor.ts'
import type { ListenAddress, TcpLimits } from '../threads/thread-data.ts'
import type { TcpSockets } from './tcp-sockets.ts'

const TCP_THREAD: URL = new URL('./tcp-thread.js', import.meta.url)

/** Adds the TCP thread. Returns a function that starts it and resolves to its addresses, or throws a ListenError. */
export function superviseTcp(
  supervisor: ThreadSupervisor,
  sockets: TcpSockets,
  { tcp, warmUp }: { readonly tcp: TcpLimits; readonly warmUp: boolean },
): () => Promise<readonly ListenAddress[]> {
  const own = {
    tcp,
    warmUp,
    get listen() {
      return sockets.copies()
    },
  }
  const thread = supervisor.add('tcp', { file: TCP_THREAD, own })
  return async () => {
    const outcome = await thread.start(supervisor.snapshots.latest)
    if (outcome.kind === 'refused') throw new ListenError('tcp', outcome.address, outcome.code)
    sockets.keep(outcome.addresses)
    own.warmUp = false
    // There may be several inherited sockets for one address.
    const places = outcome.addresses.map(({ fd: _, ...place }) => [formatListenAddress(place), place] as const)
    return [...new Map(places).values()]
  }
}
