import { isUnspecifiedAddress } from '@windrose/ip'
import { formatListenAddress, ListenError } from '../../listen-error.ts'
import type { ThreadSupervisor } from '../../supervisor/thread-supervisor.ts'
import type { ListenAddress } from '../../threads/thread-data.ts'
import type { Transport, UdpOptions, UdpThreads } from '../transport.ts'

const DGRAM_THREAD: URL = new URL('./dgram-thread.js', import.meta.url)

/** UDP on node:dgram, which works everywhere: one thread that opens its own sockets. */
export function dgramTransport(reason: string): Transport {
  return { libc: undefined, describe: () => ({ name: 'dgram', reason, countsDrops: false }), addThreads }
}

function addThreads(supervisor: ThreadSupervisor, { onEvent }: UdpOptions): UdpThreads {
  const own: { listen: readonly ListenAddress[] } = { listen: [] }
  const thread = supervisor.add('udp-0', { file: DGRAM_THREAD, own })
  return {
    start: async (listen) => {
      warnOfWildcards(listen, onEvent)
      own.listen = listen
      const outcome = await thread.start(supervisor.snapshots.latest)
      if (outcome.kind === 'refused') throw new ListenError('udp', outcome.address, outcome.code)
      // After a restart it must listen on the same ports.
      own.listen = outcome.addresses
    },
    fds: () => [],
    kernelDrops: () => 0,
    close: () => undefined,
  }
}

/**
 * Warns of listen addresses that stand for all addresses. node:dgram does not report to which address a query was sent, so the kernel
 * chooses the source address of the reply.
 */
function warnOfWildcards(addresses: readonly ListenAddress[], onEvent: UdpOptions['onEvent']): void {
  for (const listen of addresses.filter(({ address }) => isUnspecifiedAddress(address))) {
    const message =
      `listening on ${formatListenAddress(listen)} with node:dgram: answers may come from a different address than the query ` +
      'was sent to, and clients drop them. List the addresses of this machine in "listen"'
    onEvent({ kind: 'wildcard_listen', thread: 'udp', message })
  }
}
