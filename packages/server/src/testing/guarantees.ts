import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { composeMmdb } from '@windrose/geo'
import { readPrefix } from '@windrose/ip'
import { compileEverything } from '@windrose/snapshot'
import { realMachine } from '@windrose/system'
import { ZONE } from './server.ts'

/** All networks of the database. */
export const CLIENTS = [
  { prefix: '5.1.0.0/16', country: 'DE', latitude: 52.5, longitude: 13.4 },
  { prefix: '2a00:1::/32', country: 'DE', latitude: 48.1, longitude: 11.6 },
  { prefix: '5.2.0.0/16', country: 'FR', latitude: 48.9, longitude: 2.4 },
  { prefix: '8.1.0.0/16', country: 'US', latitude: 40.7, longitude: -74 },
  { prefix: '14.1.0.0/16', country: 'JP', latitude: 35.7, longitude: 139.7 },
]

export const SITES = { fra: [50.1, 8.7], ams: [52.4, 4.9], iad: [39, -77.5], sin: [1.4, 104] }

const DATABASE = composeMmdb({
  databaseType: 'GeoLite2-City',
  buildEpoch: 1,
  ipVersion: 6,
  recordSize: 24,
  entries: CLIENTS.map(({ prefix, country, latitude, longitude }) => ({
    prefix: readPrefix(prefix)!.prefix,
    record: { country: { iso_code: country }, location: { latitude, longitude } },
  })),
})

/** Compiles settings with this database and a zone in which `www.example.com` is steered to `web`. */
export async function compileSettings(settings: object): ReturnType<typeof compileEverything> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-guarantees-'))
  folders.push(folder)
  const zones = { 'example.com': { records: 'zone', steer: { www: 'web' } } }
  const geo = { databases: ['city.mmdb'], areas: { west: ['country:DE', 'country:FR'] } }
  writeFileSync(join(folder, 'city.mmdb'), DATABASE)
  writeFileSync(join(folder, 'zone'), ZONE)
  writeFileSync(join(folder, 'windrose.yaml'), JSON.stringify({ state_dir: 'state', zones, geo, ...settings }))
  return compileEverything(realMachine, { file: join(folder, 'windrose.yaml') })
}

const folders: string[] = []

/** A proof opens the database again, so the files stay until the tests end. */
export function removeSettings(): void {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true })
}
