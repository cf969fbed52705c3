import { hash } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Coordinates } from '@windrose/geo'
import { type Prefix, readPrefix } from '@windrose/ip'
import { readCsv } from './read-csv.ts'

/** A network with the place that its operator has published. */
export interface PlacedNetwork {
  readonly operator: string
  readonly family: 'IPv4' | 'IPv6'
  /** One address of the network. It is only ever a client subnet, never a destination. */
  readonly subnet: Prefix
  readonly at: Coordinates
}

/** Reads all CSV files of a folder. Throws if there is none, or if one is invalid. */
export function readOperators(folder: string): readonly PlacedNetwork[] {
  const names = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder) : []
  const files = names.filter((name) => name.endsWith('.csv')).sort()
  if (files.length === 0)
    throw new Error(
      `found no CSV file in ${folder}: expected a folder of files with the columns prefix,operator,lat,lon`,
    )
  return files
    .flatMap((file) => readCsv(join(folder, file)))
    .map((row) => {
      const subnet = row.cell('prefix', 'a network such as 2001:db8::/48', addressIn)
      return {
        operator: row.cell('operator', 'a name', String),
        family: subnet.address.length === 4 ? 'IPv4' : 'IPv6',
        subnet,
        at: { latitude: row.number('lat', -90, 90), longitude: row.number('lon', -180, 180) },
      }
    })
}

/** The first address would stand for a large network badly, so this one is arbitrary, but the same in each run. */
function addressIn(text: string): Prefix | undefined {
  const prefix = readPrefix(text)?.prefix
  if (prefix === undefined) return undefined
  const noise = hash('sha256', text, 'buffer')
  const hostBits = (i: number): number => 0xff >> Math.min(8, Math.max(0, prefix.length - i * 8))
  const address = prefix.address.map((octet, i) => octet | (noise[i]! & hostBits(i)))
  return { address, length: address.length * 8 }
}
