/**
 * Groups connections by client network, to choose which one to close when a new client needs room: the connection that has been
 * idle longest in the network with the most connections. So one network cannot crowd out the others. Each call takes constant
 * time.
 */
export class ClientNetworks<Member extends { readonly source: Uint8Array }> {
  readonly #networks = new Map<string, Set<Member>>()
  /** Networks by number of members. Networks and members are ordered by idle time, longest first. */
  readonly #bySize: Set<Set<Member>>[] = []
  #max = 0

  add(member: Member): void {
    const key = networkOf(member.source)
    const network = this.#networks.getOrInsertComputed(key, () => new Set())
    this.#change(network, () => network.add(member))
  }

  /** Marks a member as the most recently active. */
  touch(member: Member): void {
    const network = this.#networks.get(networkOf(member.source))
    if (network?.has(member) !== true) return
    this.#change(network, () => {
      network.delete(member)
      network.add(member)
    })
  }

  delete(member: Member): void {
    const key = networkOf(member.source)
    const network = this.#networks.get(key)
    if (network?.has(member) !== true) return
    this.#change(network, () => network.delete(member))
    if (network.size === 0) this.#networks.delete(key)
  }

  /** The connection to close when a new client needs room. */
  next(): Member | undefined {
    const [network] = this.#bySize[this.#max] ?? []
    const [member] = network ?? []
    return member
  }

  #change(network: Set<Member>, change: () => void): void {
    this.#bySize[network.size]?.delete(network)
    change()
    if (network.size > 0) {
      this.#bySize[network.size] ??= new Set()
      this.#bySize[network.size]!.add(network)
    }
    this.#max = Math.max(this.#max, network.size)
    while (this.#max > 0 && (this.#bySize[this.#max]?.size ?? 0) === 0) this.#max--
  }
}

/** The /24 of an IPv4 address or the /56 of an IPv6 address: usually one customer of a provider. */
function networkOf(address: Uint8Array): string {
  return address.subarray(0, address.length === 4 ? 3 : 7).join('.')
}
