import { equalNames, type Name, Rtype } from '@windrose/dns'
import { isOfKey } from '@windrose/dnssec'
import { recordsAt } from '@windrose/zone'
import { askNameServer, type NameServerState } from './ask-name-server.ts'
import { askParent, createResolvers, type DelegationOptions, servedAddressesOf } from './check-delegation.ts'
import { breaksChain } from './check-ds.ts'
import type { DelegatedZone } from './delegated-zone.ts'
import { hostsIn, resolveHost } from './find-parent.ts'
import type { Delegation } from './read-delegation.ts'

/**
 * The state of a zone's delegation, as resolvers find it in the parent zone.
 *
 *   sound       they lead to the zone's name servers
 *   broken      they do, but the chain of trust is broken
 *   elsewhere   they lead to other name servers, as before or after a move to another provider
 *   gone        they lead nowhere
 */
export type DelegationState = (typeof DELEGATION_STATES)[number]
/** The values of `DelegationState`. */
export const DELEGATION_STATES = ['sound', 'broken', 'elsewhere', 'gone'] as const

/**
 * Asks servers of the parent until two agree, because one may lag or lie. If no two do, the state is undefined. A parent's only server is
 * believed. Rejects if none answers. `before` is undefined if the zone was never delegated here.
 */
export async function readDelegationState(
  zone: DelegatedZone,
  before: DelegationState | undefined,
  options: DelegationOptions,
): Promise<{ readonly delegation: Delegation; readonly standing: DelegationState | undefined }> {
  const answers: Delegation[] = []
  const gistOf = (candidate: Delegation): string =>
    `${candidate.hosts.length > 0} ${namesOwnHost(zone, candidate)} ${breaksChain(candidate.ds, zone)}`
  const isConfirmed = (answer: Delegation): boolean => {
    answers.push(answer)
    return answers.filter((candidate) => gistOf(candidate) === gistOf(answer)).length > 1
  }
  const delegation = await askParent(zone.apex, options, isConfirmed).catch((error: Error) => {
    if (answers.length === 0) throw error
    return undefined
  })
  if (delegation === undefined) return { delegation: answers[0]!, standing: undefined }
  return { delegation, standing: await standingOf(zone, delegation, before, options) }
}

/** The name servers themselves are asked only if the records of the parent look wrong. */
async function standingOf(
  zone: DelegatedZone,
  delegation: Delegation,
  before: DelegationState | undefined,
  options: DelegationOptions,
): Promise<DelegationState | undefined> {
  const { hosts, ds } = delegation
  if (hosts.length === 0) return 'gone'
  const isNamed = namesOwnHost(zone, delegation)
  const isBroken = breaksChain(ds, zone)
  if (isNamed && !isBroken) return 'sound'
  const { addresses, isComplete } = await resolveHosts(delegation, options)
  // The parent may have other names for the same servers.
  const hasOwnAddress = ownHosts(zone).some((host) =>
    servedAddressesOf(zone, host).some((address) => addresses.includes(address)),
  )
  if (hasOwnAddress) return isBroken ? 'broken' : 'sound'
  if (!isNamed && before === undefined) return 'elsewhere'
  const serving = await askServers(addresses, zone.apex, options)
  if (isNamed) {
    // During a move, the zone's NS records still name the old provider, who signs with keys of its own.
    if (serving.length > 0) return serving.every((keys) => hasKeyOf(ds, zone.apex, keys)) ? 'elsewhere' : 'broken'
    return before === 'sound' || hosts.some((host) => servedAddressesOf(zone, host).length > 0) ? 'broken' : undefined
  }
  if (serving.length > 0) return 'elsewhere'
  // A provider that has served the zone may just be unreachable from here.
  return isComplete && (before !== 'elsewhere' || addresses.length === 0) ? 'gone' : undefined
}

function ownHosts({ zones, apex }: DelegatedZone): readonly Name[] {
  return hostsIn(recordsAt(zones, apex, Rtype.NS), apex)
}

function namesOwnHost(zone: DelegatedZone, { hosts }: Delegation): boolean {
  return ownHosts(zone).some((own) => hosts.some((host) => equalNames(own, host)))
}

/** The addresses are not complete if a resolver has failed. */
async function resolveHosts(
  { hosts, glueOf }: Delegation,
  options: DelegationOptions,
): Promise<{ readonly addresses: readonly string[]; readonly isComplete: boolean }> {
  const found = await Promise.all(
    hosts.slice(0, ASKED_MAX).map((name) => {
      const glue = glueOf?.(name) ?? []
      return glue.length > 0 ? glue : resolveHost(name, createResolvers(options)).catch(() => undefined)
    }),
  )
  return { addresses: found.flatMap((some = []) => some.slice(0, ASKED_MAX)), isComplete: !found.includes(undefined) }
}

/** Returns the servers that answer for the zone. */
async function askServers(
  addresses: readonly string[],
  apex: Name,
  { host, port = 53 }: DelegationOptions,
): Promise<readonly NameServerState[]> {
  const asked = addresses.map((address) => askNameServer(host.dns, apex, apex, { address, port }, undefined))
  return (await Promise.all(asked)).filter(({ serial, dnskeys }) => serial !== undefined && dnskeys !== undefined)
}

function hasKeyOf(ds: Delegation['ds'], apex: Name, { dnskeys = [] }: NameServerState): boolean {
  return dnskeys.some((key) => ds.some((record) => isOfKey(record, apex, Buffer.from(key, 'hex'))))
}

/** The most hosts of a delegation that are asked, and the most addresses of each. */
const ASKED_MAX = 8
