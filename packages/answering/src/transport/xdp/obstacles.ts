import type { XdpAttachment } from './attachment.ts'
import type { Bypass } from './detours.ts'
import { headersBefore, QUERY_MAX } from './frame.ts'
import { stackOn, whyNoCard } from './network/links.ts'
import type { MachineNetwork } from './network/network-reader.ts'
import type { NetworkInterface } from './network-interface.ts'
import { QUEUES_MAX } from './xdp-socket.ts'

/** Why a filter must take nothing: queries or responses would not arrive. `found` is the interface that has its name now. */
export function findObstacle(
  { index }: Pick<XdpAttachment, 'index'>,
  found: NetworkInterface | undefined,
  { links, groups }: Pick<MachineNetwork, 'links' | 'groups'>,
): string | undefined {
  const card = links.find((link) => link.index === index)
  if (card === undefined || found?.index !== index) return 'the interface was removed; restart when it is back'
  const stacked = whyNoCard(card, links)
  if (stacked !== undefined) return stacked
  const least = headersBefore(6) + QUERY_MAX
  if (found.mtu < least) return `its MTU is ${found.mtu}; raise it to ${least} or more`
  const tagging = stackOn(card, links)
    .values()
    .find(({ tags }) => tags !== 0)
  if (found.stripsTags && tagging !== undefined) {
    return `its card removes the VLAN tags that responses need for ${tagging.link.name}; run "ethtool -K ${card.name} rxvlan off"`
  }
  if (!card.isUp) return 'its link is down'
  return groups.length === 0 ? 'the machine has no address in listen that others can reach' : undefined
}

/** Reports if a card receives on more queues than the `served` ones, which have a socket. */
export function findUnservedQueues(name: string, found: NetworkInterface, served: number): Bypass | undefined {
  if (found.receiveQueues <= served) return undefined
  const advice =
    Math.min(found.queues, QUEUES_MAX) > served
      ? 'restart the server to use the new ones'
      : `leave it ${served} with "ethtool -L ${name}"`
  return {
    problem: `it receives on ${found.receiveQueues} queues, and AF_XDP on ${served}; ${advice}`,
    isPartial: true,
  }
}
