import type { DesignedServer } from './member.ts'

/** Documentation addresses, for a zone whose servers are not known yet. */
const EXAMPLE_SERVERS = [
  { name: 'ns1', addresses: [{ address: '192.0.2.53', family: 4 }] },
  { name: 'ns2', addresses: [{ address: '198.51.100.53', family: 4 }] },
] as const

interface Zone {
  readonly zone: string
  readonly servers: readonly DesignedServer[]
}

/** The NS and glue records for the parent zone. The TTL is short, because resolvers keep a mistake that long. */
export function parentRecords(design: Zone): string[] {
  const { zone } = design
  return [
    ...nameServersOf(design).map(({ name }) => `${zone}. 300 IN NS ${name}.${zone}.`),
    ...nameServerAddressRecords(design, (name) => `${name}.${zone}. 300`),
  ]
}

/** The A and AAAA records of the name servers, as lines of a zone file. */
export function nameServerAddressRecords(design: Zone, owner: (name: string) => string): string[] {
  return nameServersOf(design).flatMap(({ name, addresses }) =>
    addresses.map(({ address, family }) => `${owner(name)} IN ${family === 4 ? 'A' : 'AAAA'} ${address}`),
  )
}

/** The name servers of a zone, or examples if it has none yet. */
export function nameServersOf({ servers }: Zone): readonly (DesignedServer | (typeof EXAMPLE_SERVERS)[number])[] {
  return servers.length > 0 ? servers : EXAMPLE_SERVERS
}
