import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Address, readAddress } from '@windrose/ip'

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

/** Reads `probes.csv` of all folders, and the first `users.csv`. */
export function readClients(folders: readonly string[], usersFile: string): readonly Client[] {
  const rows = folders.flatMap((folder) => readCsv(join(folder, 'probes.csv')))
  const users = new Map(readCsv(usersFile).map((row) => [row['country'], Number(row['users'])]))
  const counts = new Map<string | undefined, number>()
  for (const { country } of rows) counts.set(country, (counts.get(country) ?? 0) + 1)
  return rows.map((row) => {
    const { subnet = '', asn, country = '' } = row
    const times = (suffix: string) =>
      Object.fromEntries(Object.keys(SITES).map((site) => [site, Number(row[site + suffix])]))
    const count = counts.get(country)!
    const share = count < 3 ? 0 : (users.get(country) ?? 0) / count
    return {
      subnet: readAddress(subnet)!,
      asn: Number(asn),
      country,
      rtt: times(''),
      earlier: times('_earlier'),
      users: share,
    }
  })
}

function readCsv(file: string): readonly Readonly<Record<string, string | undefined>>[] {
  const [head = [], ...lines] = readFileSync(file, 'utf8')
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(','))
  return lines.map((cells) => Object.fromEntries(head.map((name, i) => [name, cells[i]])))
}
