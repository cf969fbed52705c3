import { join } from 'node:path'
import { type Address, readAddress } from '@windrose/ip'
import { type Row, readCsv } from './read-csv.ts'

/** The anchors that every probe has pinged. */
export const SITES: Readonly<Record<string, readonly [number, number]>> = {
  ewr: [40.74, -74.17],
  fnc: [37.55, -121.99],
  ams: [52.37, 4.9],
  nue: [49.5, 11.03],
  sin: [1.28, 103.85],
}

export const DEPLOYMENTS: Readonly<Record<string, readonly string[]>> = {
  'us2-eu': ['ewr', 'fnc', 'ams'],
  continents3: ['ewr', 'ams', 'sin'],
  sites5: ['ewr', 'fnc', 'ams', 'nue', 'sin'],
}

/** A /24 with measured round trips. Its address is only ever a client subnet, never a destination. */
export interface Client {
  readonly subnet: Address
  readonly asn: number
  readonly country: string
  /** Milliseconds by site. Answers are scored with `rtt`; visits are made from `earlier`, another measurement of the same paths. */
  readonly rtt: Readonly<Record<string, number>>
  readonly earlier: Readonly<Record<string, number>>
  /** Its part of the Internet users of its country; 0 if the country has fewer than three clients. */
  readonly users: number
}

/** Reads `probes.csv` of all folders, and the first `users.csv`. Throws if a file is missing or invalid. */
export function readClients(folders: readonly string[], usersFile: string): readonly Client[] {
  const countryOf = (row: Row): string => row.cell('country', 'the code of a country', String)
  const users = new Map(readCsv(usersFile).map((row) => [countryOf(row), row.number('users', 0, 1e10)]))
  const rows = folders.flatMap((folder) => readCsv(join(folder, 'probes.csv')))
  const counts = new Map<string, number>()
  for (const country of rows.map(countryOf)) counts.set(country, (counts.get(country) ?? 0) + 1)
  return rows.map((row) => {
    const country = countryOf(row)
    const times = (suffix: string) =>
      Object.fromEntries(Object.keys(SITES).map((site) => [site, row.number(site + suffix, 0, 60_000)]))
    const count = counts.get(country)!
    const share = count < 3 ? 0 : (users.get(country) ?? 0) / count
    return {
      subnet: row.cell('subnet', 'an IPv4 address', (text) => (text.includes(':') ? undefined : readAddress(text))),
      asn: row.number('asn', 0, 2 ** 32 - 1),
      country,
      rtt: times(''),
      earlier: times('_earlier'),
      users: share,
    }
  })
}
