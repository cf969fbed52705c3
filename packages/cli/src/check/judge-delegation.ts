import type { SetupBody } from '@windrose/api'
import { formatAddress, isPrivateAddress, isUnspecifiedAddress, readAddress } from '@windrose/ip'
import { formatFirst } from '@windrose/text'
import type { LiveReport } from './check-live.ts'
import { errorFinding, type ProductionFinding } from './finding.ts'

type NameServer = SetupBody['nameServers'][number]

/**
 * The findings of `check --live`, and whether the zone survives the loss of any one place. The status judges that by the servers
 * that run, but resolvers find only those that the parent names.
 */
export function* judgeDelegation(
  zone: string,
  { findings, delegated = [] }: LiveReport,
  running: readonly NameServer[],
): Generator<ProductionFinding> {
  for (const { level, message, hint } of findings) yield { ...errorFinding('delegation', message, hint), level }
  if (delegated.length === 0) return
  const named = running.filter((server) => delegated.some(({ address }) => listensOn(server, address)))
  const places = new Set(named.map(({ vantage }) => vantage))
  if (places.size > 1) return
  const list = formatFirst(
    delegated.map(({ host, address }) => `${host} ${address}`),
    NAMED,
  )
  const strangers = delegated.filter(({ address }) => !named.some((server) => listensOn(server, address)))
  const candidates = strangers.length === 0 ? [] : running.filter(mayHaveOtherAddress)
  const possible = new Set([...places, ...candidates.map(({ vantage }) => vantage)])
  const hint = 'add NS and glue records for servers at two sites to the parent zone'
  if (possible.size === 0) {
    yield errorFinding(
      'not_delegated',
      `${zone} is delegated to ${list}, and no server of this fleet listens there`,
      hint,
      zone,
    )
  } else if (possible.size === 1 || isOneMachine(delegated)) {
    const [place = delegated[0]!.host] = possible.size === 1 ? possible : places
    const message = `would not survive the loss of ${place}: the parent of ${zone} names no server of this fleet at another site, only ${list}`
    yield errorFinding('loss_not_survived', message, hint, `${place}:delegation:${zone}`)
  } else {
    const message = `${zone} is delegated to ${list}, and it is unknown which servers of this fleet are behind these addresses`
    yield { ...errorFinding('delegation', message, 'make sure that they lead to servers at two sites'), level: 'warn' }
  }
}

function listensOn({ addresses }: NameServer, address: string): boolean {
  return addresses.some((text) => {
    const own = readAddress(text)
    return own !== undefined && formatAddress(own) === address
  })
}

/** NAT or a proxy may lead to a server that listens for a proxy, or names no public address of a family. */
function mayHaveOtherAddress({ addresses, isProxied }: NameServer): boolean {
  const isPrivate = (text: string): boolean => {
    const address = readAddress(text)
    return address === undefined || isPrivateAddress(address)
  }
  const ipv4 = addresses.filter((text) => !text.includes(':'))
  return (
    isProxied === true || addresses.some(isUnspecifiedAddress) || (ipv4.length > 0 ? ipv4 : addresses).every(isPrivate)
  )
}

/** One address, or one host with an address of each family. */
function isOneMachine(delegated: NonNullable<LiveReport['delegated']>): boolean {
  const count = (toKey: (server: (typeof delegated)[number]) => unknown): number => new Set(delegated.map(toKey)).size
  const addresses = count(({ address }) => address)
  return (
    addresses === 1 || (count(({ host }) => host) === 1 && addresses === count(({ address }) => address.includes(':')))
  )
}

const NAMED = 10
