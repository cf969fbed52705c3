import { SocketAddress } from 'node:net'
import { CommandFailure } from '@windrose/terminal'
import { CLUSTERS_FILE } from '../folder/layout.ts'
import { type ClusterMember, VALUES_FILE } from './cluster-folder.ts'
import type { ChartValues } from './values-file.ts'

/**
 * Where the other clusters and the agents reach the store of a cluster: at its `store_address`, or else at the address that its Service
 * asks for. With neither, it is that of the name servers, with a warning. Throws a CommandFailure if the two differ.
 */
export function findStoreAddress(
  { vantage, addresses, hasStore, storeAddress }: ClusterMember,
  values: ChartValues,
): { readonly address: string; readonly warning?: string } {
  const asked = values.store.service?.loadBalancerIP || undefined
  if (hasStore && storeAddress !== undefined && asked !== undefined && canonical(storeAddress) !== canonical(asked))
    throw new CommandFailure(
      `the store of ${vantage} has two addresses: store_address ${storeAddress} in ${CLUSTERS_FILE}, and store.service.loadBalancerIP ${asked} in ${vantage}/${VALUES_FILE}. Correct or delete one; nothing has changed`,
    )
  const given = storeAddress ?? asked
  const address = given ?? addresses[0]!.address
  if (given !== undefined || !hasStore) return { address }
  return {
    address,
    warning: `the store of ${vantage} has no loadBalancerIP, so the others look for it at ${address}, with the name servers; write its address as store_address in ${CLUSTERS_FILE}`,
  }
}

function canonical(address: string): string {
  return new SocketAddress({ address, family: address.includes(':') ? 'ipv6' : 'ipv4' }).address
}
