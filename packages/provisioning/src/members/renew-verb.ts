import { existsSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import { CommandFailure } from '@windrose/terminal'
import { isClusterFolder } from '../clusters/cluster-folder.ts'
import { AUTHORITY, beginRenewal, isOwnAuthority, isRenewing, readCertificates } from '../folder/authorities.ts'
import { readFolder } from '../folder/read-folder.ts'
import { printVerbResult } from '../steps/report.ts'
import { RENEWAL_STEPS } from '../steps/upkeep-steps.ts'
import { renewClusters, syncClusters } from './change-clusters.ts'

interface RenewInput {
  readonly dir: string
  readonly json?: boolean
  readonly finish?: boolean
}

/** `windrose fleet renew`. The certificates of `init` end together with their authority, so a renewal replaces that too. */
export async function renew({ dir, json, finish }: RenewInput): Promise<void> {
  const fleet = isClusterFolder(dir) ? undefined : readFolder(dir)
  const cert = join(dir, AUTHORITY.cert)
  const key = join(dir, AUTHORITY.key)
  if (fleet?.isTrial)
    throw new CommandFailure(`${dir} is a trial on this computer: make a new one with "windrose init"`)
  if (finish && fleet === undefined) return syncClusters({ dir, json }, true)
  if (finish) throw new CommandFailure('--finish is for clusters: "windrose fleet sync" ends a renewal on machines')
  if (isRenewing(dir) && existsSync(key))
    throw new CommandFailure('a renewal has begun already: "windrose fleet sync" goes on with it')
  const trusted = readCertificates(cert)
  if (!trusted.some(isOwnAuthority))
    throw new CommandFailure(
      `${cert} has no authority that windrose has made: restore it, or renew the certificates with your own authority`,
    )
  const files = await beginRenewal(trusted)
  const write = (): void => {
    if (existsSync(key)) renameSync(key, join(dir, AUTHORITY.retiringKey))
    for (const { path, text, isSecret } of files)
      replaceFileSync(join(dir, path), text, { mode: isSecret ? 0o600 : 0o644 })
  }
  if (fleet === undefined) return renewClusters({ dir, json }, files, write)
  write()
  const done = { written: [join(dir, AUTHORITY.retiring)], changed: [cert, key], steps: RENEWAL_STEPS }
  printVerbResult(fleet, json, { headline: 'Made a new certificate authority', ...done })
}
