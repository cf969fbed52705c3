import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BuildCache } from '@windrose/zone'
import { type ReadConfiguration, readConfiguration } from '../read-configuration.ts'
import type { TeamsFiles } from '../teams/team-files.ts'

export const PLATFORM = `sites: { fra: { country: DE }, iad: { country: US }, sin: { country: SG } }
checks:
  open: { type: tcp, port: 80 }
  secret: { type: http, auth: { token: token } }
services:
  web: { policy: failover, checks: [open], pools: { fra: [192.0.2.1], iad: [198.51.100.1] } }
zones:
  example.org: { records: org.zone, steer: { www: web } }
teams:
  shop: { names: [shop.example.org, "*.shop.example.org"], networks: [192.0.2.0/25] }
  mail: { names: [_dmarc.example.org] }
`

export const PLATFORM_ZONE = '$TTL 300\n@ SOA ns1 hostmaster 1 1h 15m 1w 30\n@ NS ns1\nns1 A 192.0.2.53\n'

export const SHOP = `services:
  shop:
    policy: failover
    checks: [open]
    pools: { fra: [192.0.2.10], iad: [192.0.2.11] }
zones:
  example.org:
    steer: { shop: shop }
`

interface WrittenTeams {
  readonly platform?: string
  readonly zone?: string
  /** Further files of the platform, by path. */
  readonly files?: Readonly<Record<string, string>>
  readonly teams: TeamsFiles
  /** The team whose files are new. */
  readonly sentBy?: string
  /** The files of the platform are new. */
  readonly isSent?: boolean
  readonly cache?: BuildCache
}

/** Compiles a revision with teams, as a server does. */
export async function readWithTeams({
  platform = PLATFORM,
  zone = PLATFORM_ZONE,
  files,
  teams,
  sentBy,
  isSent,
  cache = new BuildCache(),
}: WrittenTeams): Promise<ReadConfiguration> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-teams-'))
  try {
    const file = join(folder, 'windrose.yaml')
    // A revision may name only the keys that the server's own file names.
    const own = platform.includes('update.key')
      ? PLATFORM.replace('steer: {', 'updates: [{ tsig: update.key, site: fra }], steer: {')
      : PLATFORM
    writeFileSync(file, `revisions: on\nhealth: { local_dir: . }\n${own}`)
    writeFileSync(join(folder, 'update.key'), `key "fra" { algorithm hmac-sha256; secret "${'A'.repeat(43)}="; };`, {
      mode: 0o600,
    })
    writeFileSync(join(folder, 'token'), 'secret', { mode: 0o600 })
    const revision = { files: { 'windrose.yaml': platform, 'org.zone': zone, ...files }, teams }
    return await readConfiguration(file, {
      revision,
      cache,
      isSent,
      ...(sentBy !== undefined && { isSent: true, team: sentBy }),
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
}
