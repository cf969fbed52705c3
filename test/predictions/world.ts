import { generateKeyPairSync } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { readName } from '@windrose/dns'
import { ALGORITHMS, makeZoneKey, toKeyFileTexts } from '@windrose/dnssec'
import { makeMmdb } from '@windrose/geo/testing/mmdb'
import { formatFleetKeys } from '@windrose/system'

/*
 * What random configurations refer to: sites, clients and files.
 */

export const SITES = { fra: [50.1, 8.7], ams: [52.4, 4.9], iad: [39, -77.5], sin: [1.4, 104] }
export const SITE_NAMES = Object.keys(SITES)
export const ZONE = 'gslb.test'

/** All networks of the database. */
export const CLIENTS = [
  { prefix: '5.1.0.0/16', country: 'DE', continent: 'EU', latitude: 52.5, longitude: 13.4 },
  { prefix: '2a00:1::/32', country: 'DE', continent: 'EU', latitude: 48.1, longitude: 11.6 },
  { prefix: '5.2.0.0/16', country: 'FR', continent: 'EU', latitude: 48.9, longitude: 2.4 },
  { prefix: '8.1.0.0/16', country: 'US', continent: 'NA', latitude: 40.7, longitude: -74 },
  { prefix: '14.1.0.0/16', country: 'JP', continent: 'AS', latitude: 35.7, longitude: 139.7 },
]

/** The same networks, each at the place of the next. */
export const MOVED_CLIENTS = CLIENTS.map(({ prefix }, i) => ({ ...CLIENTS[(i + 1) % CLIENTS.length], prefix }))

/** An address shows its site, so a judge needs no configuration to know where a client goes. */
export function addressAt(site, family, host) {
  const number = SITE_NAMES.indexOf(site) + 1
  return family === 'ipv4' ? `10.${number}.0.${host}` : `2001:db8:${number}::${host}`
}

export function siteOf(address) {
  return SITE_NAMES[Number(address.includes(':') ? address.split(':')[2] : address.split('.')[1]) - 1]
}

const RECORDS = '$TTL 300\n@ SOA ns1 hostmaster 1 3600 900 604800 30\n@ NS ns1\nns1 A 192.0.2.53\nto-lb CNAME lb\n'

function databaseOf(clients) {
  const recordOf = ({ country, continent, latitude, longitude }) => ({
    country: { iso_code: country },
    continent: { code: continent },
    location: { latitude, longitude },
  })
  const networks = Object.fromEntries(clients.map((client) => [client.prefix, recordOf(client)]))
  return makeMmdb(networks, { databaseType: 'GeoLite2-City' })
}

function listAt(site) {
  const groupOf = (job, host) => ({ targets: [`${addressAt(site, 'ipv4', host)}:80`], labels: { job } })
  return JSON.stringify([groupOf('web', 201), groupOf('web', 202), groupOf('shop', 203)])
}

/** Writes all files that a random configuration may name. */
export function writeWorld(folder) {
  const key = toKeyFileTexts(makeZoneKey(readName(`${ZONE}.`), ALGORITHMS.ed25519, {}))
  const { publicKey, privateKey } = generateKeyPairSync('ed25519')
  const files = {
    'records.zone': RECORDS,
    'more.zone': `${RECORDS}note TXT hello\n`,
    'clients.mmdb': databaseOf(CLIENTS),
    'moved.mmdb': databaseOf(MOVED_CLIENTS),
    'networks.yaml': '[{ prefix: 5.2.0.0/17, sites: [iad] }]',
    'names.txt': 'listed shop\n',
    'part.yaml': 'services: { extra: { policy: all, pools: { fra: [10.1.0.250] } } }',
    'tsig.key': `key "one" { algorithm hmac-sha256; secret "${Buffer.alloc(32, 1).toString('base64')}"; };`,
    'fleet.yaml': formatFleetKeys(new Map([['server:fra/ns1', [publicKey]]])),
    'fleet.key': privateKey.export({ format: 'pem', type: 'pkcs8' }),
    'tokens.yaml': '{}',
    'cookie.txt': '01'.repeat(16),
    'keys/zone.key': key.publicText,
    'keys/zone.private': key.privateText,
    ...Object.fromEntries(SITE_NAMES.map((site) => [`${site}.json`, listAt(site)])),
  }
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content, { mode: 0o600 })
  }
}
