import { composeMmdb } from '@windrose/geo'
import { type Address, formatAddress } from '@windrose/ip'
import { SeededRandom } from '../load/seeded-random.ts'
import { type Client, SITES } from './clients.ts'

/**
 * Samples as CSV, from visits that measure all sites. The paths are real, the visits are made up: each client stands for the 16
 * networks of its /20; a visit has a last mile of 20 ms; a sample has 10 ms of jitter, and one in 20 is up to a second late. Half of
 * the visits come in proportion to Internet users. Liars send ten times as much, and praise their slowest site.
 */
export function simulateVisits(clients: readonly Client[], count: number, liars: number): string {
  const seeded = new SeededRandom(1)
  const random = (): number => seeded.below(2 ** 30) / 2 ** 30
  const exponential = (mean: number): number => -mean * Math.log(1 - random())
  const users = clients.reduce((sum, client) => sum + client.users, 0)
  let total = 0
  const ends = clients.map((client) => {
    total += client.users / users + 1 / clients.length
    return total
  })
  const lies = new Map<string, boolean>()
  const time = new Date().toISOString()
  const lines = ['time,client,site,ms']
  for (let i = 0; i < count; i++) {
    const at = random() * total
    const { subnet, earlier } = clients[ends.findIndex((end) => end > at)]!
    const network = formatAddress(neighbour(subnet, seeded.below(16)))
    if (!lies.has(network)) lies.set(network, random() < liars)
    const lastMile = exponential(20)
    const slowest = Math.max(...Object.values(earlier))
    for (const site of Object.keys(SITES)) {
      const honest = earlier[site]! + lastMile + exponential(10) + (random() < 0.05 ? 100 + 900 * random() : 0)
      const ms = lies.get(network) ? (earlier[site] === slowest ? 1 : 900) : honest
      for (let k = lies.get(network) ? 10 : 1; k > 0; k--) lines.push(`${time},${network},${site},${ms.toFixed(1)}`)
    }
  }
  return lines.join('\n')
}

function neighbour(subnet: Address, number: number): Address {
  return Uint8Array.of(subnet[0]!, subnet[1]!, (subnet[2]! & 0xf0) | number, 0)
}

/** A database with the AS numbers of the clients and their neighbours. */
export function composeAsnDatabase(clients: readonly Client[]): Uint8Array {
  const entries = clients.flatMap(({ subnet, asn }) => {
    const record = { autonomous_system_number: asn }
    return [
      { prefix: { address: neighbour(subnet, 0), length: 20 }, record },
      { prefix: { address: subnet, length: 24 }, record },
    ]
  })
  return composeMmdb({ databaseType: 'GeoLite2-ASN', buildEpoch: 1, ipVersion: 6, recordSize: 28, entries })
}
