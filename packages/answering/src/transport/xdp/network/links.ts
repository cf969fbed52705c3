import { attributeNumber, attributeText, type Netlink, type NetlinkObject, readAttributes } from './netlink.ts'

/** A network interface, as far as it shows how interfaces are stacked. */
export interface Link {
  readonly index: number
  readonly name: string
  /** Its kind, as in "ip link add type KIND"; empty for a card. */
  readonly kind: string
  readonly mac: Uint8Array | undefined
  /** Whether it is up, and has a carrier. */
  readonly isUp: boolean
  /** The index of the bond or bridge that it is a port of, and of the interface that it is a VLAN of; 0 for none. */
  readonly master: number
  readonly parent: number
  /** The ID of a VLAN interface; `any` for a bridge that puts frames into VLANs by itself. */
  readonly vlan: number | 'any' | undefined
}

/** A card, or an interface that receives the card's frames. */
export interface StackedLink {
  readonly link: Link
  /** The VLAN IDs of its frames on the card, 12 bits each, the outer one first; `any` if a bridge chooses them. */
  readonly tags: number | 'any'
  /** Whether a bridge is on the way, so its neighbours may be behind another card. */
  readonly isBridged: boolean
}

/** The interfaces of this namespace. sysfs may show those of another. */
export function listLinks(netlink: Netlink): Link[] {
  return netlink.list(GET_LINK).map(readLink)
}

/** Reads a struct ifinfomsg and its attributes. */
export function readLink({ header, attributes }: NetlinkObject): Link {
  const info = readAttributes(attributes.get(Attribute.info))
  const kind = attributeText(info.get(Info.kind))
  // The link of a veth is its peer, and that of a tunnel carries other frames.
  const hasParent = CHILD_KINDS.includes(kind) && !attributes.has(Attribute.linkNamespace)
  return {
    index: header.readUInt32LE(4),
    name: attributeText(attributes.get(Attribute.name)),
    kind,
    mac: attributes.get(Attribute.address),
    isUp: (header.readUInt32LE(8) & IFF_LOWER_UP) !== 0,
    master: attributeNumber(attributes.get(Attribute.master)),
    parent: hasParent ? attributeNumber(attributes.get(Attribute.link)) : 0,
    vlan: vlanOf(kind, info.get(Info.data)),
  }
}

function vlanOf(kind: string, data: Buffer | undefined): Link['vlan'] {
  if (kind === 'vlan') return attributeNumber(readAttributes(data).get(IFLA_VLAN_ID))
  const isFiltering = kind === 'bridge' && attributeNumber(readAttributes(data).get(IFLA_BR_VLAN_FILTERING)) !== 0
  return isFiltering || kind === 'openvswitch' ? 'any' : undefined
}

/** A card and all that is stacked on it, by index. */
export function stackOn(card: Link, links: readonly Link[]): ReadonlyMap<number, StackedLink> {
  const stack = new Map<number, StackedLink>([[card.index, { link: card, tags: 0, isBridged: false }]])
  // The loop also visits what it adds.
  for (const lower of stack.values()) {
    for (const link of links.filter((upper) => isOn(upper, lower.link))) {
      const isBridged = lower.isBridged || BRIDGE_KINDS.includes(link.kind)
      stack.set(link.index, { link, tags: addTag(lower.tags, link.vlan), isBridged })
    }
  }
  return stack
}

function addTag(tags: StackedLink['tags'], vlan: Link['vlan']): StackedLink['tags'] {
  if (vlan === undefined) return tags
  return tags === 'any' || vlan === 'any' ? 'any' : (tags << VLAN_ID_BITS) | vlan
}

/**
 * Why an interface is not a card; undefined if it is one. A bond or Hyper-V's synthetic interface accepts an XDP program and passes
 * it on to its cards, but Linux drops their frames at the socket of another interface.
 */
export function whyNoCard(link: Link, links: readonly Link[]): string | undefined {
  const below = (upper: Link): Link[] => links.filter((lower) => isOn(upper, lower))
  const cardsOf = (upperLink: Link): string[] =>
    below(upperLink).length === 0 ? [upperLink.name] : below(upperLink).flatMap(cardsOf)
  if (below(link).length > 0) {
    return `it is stacked on other interfaces; name ${cardsOf(link).join(', ')} in server.xdp instead, and restart`
  }
  return link.kind === 'bond' ? 'it is a bond; name its cards in server.xdp instead, and restart' : undefined
}

function isOn(upper: Link, lower: Link): boolean {
  return lower.master === upper.index || upper.parent === lower.index
}

/** The bits of a VLAN ID (IEEE 802.1Q). */
export const VLAN_ID_BITS = 12

const GET_LINK = { type: 18, headerOctets: 16 } as const
const Attribute = { address: 1, name: 3, link: 5, master: 10, info: 18, linkNamespace: 37 } as const
const Info = { kind: 1, data: 2 } as const
const IFLA_VLAN_ID = 1
const IFLA_BR_VLAN_FILTERING = 7
const IFF_LOWER_UP = 1 << 16
const CHILD_KINDS: readonly string[] = ['vlan', 'macvlan', 'ipvlan']
const BRIDGE_KINDS: readonly string[] = ['bridge', 'openvswitch']
