import type { Libc } from '@windrose/system'
import { formatPlainCount } from '@windrose/text'
import type { Transport, TransportStatus } from '../transport.ts'
import { attachmentsOf, descriptorsOf, type XdpAttachment, type XdpInterfaces, type XdpRefusal } from './attachment.ts'
import { InterfaceThreads } from './interface-threads.ts'
import { NetworkReader } from './network/network-reader.ts'

/**
 * AF_XDP in front of a transport on sockets, which answers whatever the filter leaves to the kernel. It owns the attachments.
 * `onRefusals` receives the interfaces on which the sockets answer ordinary queries, every second.
 */
export function xdpTransport(
  sockets: Transport,
  interfaces: XdpInterfaces,
  onRefusals: (refusals: readonly XdpRefusal[]) => void,
): Transport {
  const refused = interfaces.filter((candidate) => 'problem' in candidate)
  const attachments = attachmentsOf(interfaces)
  // There are no attachments without it.
  const libc = sockets.libc as Libc
  let running: readonly InterfaceThreads[] = []
  const refusals = (): readonly XdpRefusal[] => [
    ...refused,
    ...running.flatMap(({ attachment: { name }, bypass }) => (bypass === undefined ? [] : [{ name, ...bypass }])),
  ]
  return {
    libc: sockets.libc,
    describe: () =>
      describe(
        sockets.describe(),
        attachments,
        refusals().filter(({ isPartial }) => !isPartial),
      ),
    addThreads: (supervisor, options) => {
      const ordinary = sockets.addThreads(supervisor, options)
      running = attachments.map((attachment) => new InterfaceThreads(libc, attachment, supervisor, options.warmUp))
      let timer: NodeJS.Timeout | undefined
      let reader: NetworkReader | undefined
      return {
        ...ordinary,
        start: async (listen) => {
          await ordinary.start(listen)
          // The filter leaves the datagrams of proxies to the sockets, which check their sender and their header.
          const direct = listen.filter(({ proxies }) => proxies === undefined)
          reader = new NetworkReader(libc, direct)
          const follow = (): void => {
            if (running.length === 0) return
            const network = reader!.read()
            for (const threads of running) threads.follow(network)
          }
          const report = (): void => {
            follow()
            onRefusals(refusals())
          }
          follow()
          await Promise.all(running.map((threads) => threads.start(supervisor)))
          report()
          timer = setInterval(report, FOLLOW_MS).unref()
        },
        kernelDrops: (thread) =>
          running.reduce((sum, threads) => sum + threads.kernelDrops(thread), ordinary.kernelDrops(thread)),
        close: () => {
          clearInterval(timer)
          reader?.close()
          for (const threads of running) threads.unmap()
          for (const fd of attachments.flatMap(descriptorsOf)) libc.close(fd)
          ordinary.close()
        },
      }
    },
  }
}

const FOLLOW_MS = 1000

function describe(
  sockets: TransportStatus,
  attachments: readonly XdpAttachment[],
  refusals: readonly XdpRefusal[],
): TransportStatus {
  const used = attachments
    .filter(({ name }) => !refusals.some((refusal) => refusal.name === name))
    .map(({ name, queues: { length } }) => `${name} with ${formatPlainCount(length, 'queue')}`)
  const unused = refusals.map(({ name }) => name).join(', ')
  if (used.length === 0) return { ...sockets, reason: `AF_XDP is not in use on ${unused}` }
  return { ...sockets, name: 'xdp', reason: `on ${used.join(', ')}${unused === '' ? '' : `; not on ${unused}`}` }
}
