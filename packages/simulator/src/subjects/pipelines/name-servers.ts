import type { SimulatedHistory } from '../../history.ts'
import { nameServerAddress } from '../../layout.ts'

/** Gives each server an address and an NS record of its own, and has all vantages query them, as they do by default. */
export function checkNameServers({ layout, settings, preparations }: SimulatedHistory): void {
  settings.checksNameServers = true
  preparations.push(({ network, servers }) => {
    network.findNameServer = (address) =>
      servers.find(({ member, dns }) => dns !== undefined && nameServerAddress(layout, member) === address)?.member
  })
}
