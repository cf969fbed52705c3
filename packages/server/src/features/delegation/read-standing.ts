import { equalNames, type Name, Rtype } from '@windrose/dns'
import { recordsAt } from '@windrose/zone'
import { askNameServer } from './ask-name-server.ts'
import { addressesOf, askParent, type DelegationOptions, resolversOf } from './check-delegation.ts'
import { breaksChain } from './check-ds.ts'
import type { DelegatedZone } from './delegated-zone.ts'
import { hostsIn, resolveHost } from './find-parent.ts'
import type { Delegation } from './read-delegation.ts'

/**
 * What the records of the parent mean for resolvers.
 *
 *   sound       they lead to the zone's name servers
 *   broken      they do, but the chain of trust is broken
 *   elsewhere   they lead to other name servers, as before or after a move to another provider
 *   gone        they lead nowhere
 */
export type Standing = 'sound' | 'broken' | 'elsewhere' | 'gone'

/**
 * Asks servers of the parent until two agree, because one may lag or lie. If no two do, the standing is undefined. A parent's only
 * server is believed. Rejects if none answers.
 */
export async function readStanding(
  zone: DelegatedZone,
  options: DelegationOptions,
): Promise<{ readonly delegation: Delegation; readonly standing: Standing | undefined }> {
  const answers: Delegation[] = []
  const isConfirmed = (answer: Delegation): boolean => {
    answers.push(answer)
    return answers.filter((one) => standingOf(zone, one) === standingOf(zone, answer)).length > 1
  }
  const delegation = await askParent(zone.apex, options, isConfirmed).catch((error: Error) => {
    if (answers.length === 0) throw error
    return undefined
  })
  if (delegation === undefined) return { delegation: answers[0]!, standing: undefined }
  return { delegation, standing: standingOf(zone, delegation) }
}

function standingOf(zone: DelegatedZone, { hosts, glueOf, ds }: Delegation): Standing {
  if (hosts.length === 0) return 'gone'
  const own = hostsIn(recordsAt(zone.zones, zone.apex, Rtype.NS), zone.apex)
  const addresses = own.flatMap((host) => addressesOf(zone, host))
  const isOwn = (host: Name): boolean =>
    own.some((one) => equalNames(one, host)) || (glueOf?.(host) ?? []).some((address) => addresses.includes(address))
  if (!hosts.some(isOwn)) return 'elsewhere'
  return breaksChain(ds, zone) ? 'broken' : 'sound'
}

/** Whether any name server of a delegation serves the zone. That tells a move from a mistyped record. Never rejects. */
export async function isServedBy(
  { hosts, glueOf }: Delegation,
  apex: Name,
  options: DelegationOptions,
): Promise<boolean> {
  const { host, port = 53 } = options
  const asked = hosts.slice(0, ASKED_MAX).map(async (name) => {
    const glue = glueOf?.(name) ?? []
    const addresses = glue.length > 0 ? glue : await resolveHost(name, resolversOf(options)).catch(() => [])
    return Promise.all(
      addresses.slice(0, ASKED_MAX).map((address) => askNameServer(host.dns, apex, name, { address, port }, undefined)),
    )
  })
  return (await Promise.all(asked)).flat().some(({ serial }) => serial !== undefined)
}

/** Of the hosts of a delegation, and of the addresses of each. */
const ASKED_MAX = 8
