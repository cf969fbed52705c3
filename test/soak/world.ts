import { AMERICA, COUNTRIES, LONDON } from '../support/zone.ts'

/** A site with a single endpoint, which is probed and fails for real. */
export const SITES = [
  { name: 'fra', place: 'at: [50.11, 8.68], country: DE', address: '127.77.1.1' },
  { name: 'iad', place: 'at: [38.95, -77.45], country: US', address: '127.77.2.1' },
  { name: 'sin', place: 'at: [1.35, 103.99], country: SG', address: '127.77.3.1' },
] as const
export type SiteName = (typeof SITES)[number]['name']

/** Clients, with the sites from the nearest to the farthest. */
export const CLIENTS: readonly { readonly subnet: string; readonly order: readonly SiteName[] }[] = [
  { subnet: LONDON, order: ['fra', 'iad', 'sin'] },
  { subnet: AMERICA, order: ['iad', 'fra', 'sin'] },
  { subnet: '203.116.1.0/24', order: ['sin', 'fra', 'iad'] },
]

export const ORIGIN_PORT = 18_077

export const CONFIGURATION = `${COUNTRIES}
health: { control: [] }
sites:
${SITES.map(({ name, place }) => `  ${name}: { ${place} }`).join('\n')}
checks:
  http: { type: http, port: ${ORIGIN_PORT}, interval: 1s, timeout: 900ms, fall: 2, rise: 2 }
services:
  web:
    policy: nearest
    checks: [http]
    ttl: 5s
    pools: { ${SITES.map(({ name, address }) => `${name}: [${address}]`).join(', ')} }
zones:
  soak.example: { records: soak.example.zone, steer: { www: web, "*.app": web } }
`

/** With a small zone, copies that stay in memory would not show. */
const HOSTS = Array.from({ length: 100_000 }, (_, i) => `host${i} A 198.19.${(i >> 8) & 255}.${i & 255}\n`).join('')

/** The address of \`turn\` shows which reload it is from: 198.18.X.Y. */
export function printZone(reload: number): string {
  return `$TTL 1h
@       SOA   ns1 hostmaster ${reload + 1} 1h 15m 1w 30s
        NS    ns1
ns1     A     127.0.0.1
static  A     192.0.2.80
alias   CNAME www
turn    A     198.18.${reload >> 8}.${reload & 255}
${HOSTS}`
}
