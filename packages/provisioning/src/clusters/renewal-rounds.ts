import type { X509Certificate } from 'node:crypto'
import { join } from 'node:path'
import { CommandFailure } from '@windrose/terminal'
import {
  AUTHORITY,
  finishRenewal,
  isRenewing,
  readAuthority,
  readCertificates,
  withoutCertificates,
} from '../folder/authorities.ts'
import type { PrivateAuthority } from '../folder/authority.ts'
import { type FleetStep, step } from '../steps/step.ts'
import { type ClusterFleet, SECRET_FILE } from './cluster-folder.ts'
import { readSecretManifest } from './secret-file.ts'

/*
 * A renewal has the three stages of `sync/renewal.ts`: all trust both authorities, all get new certificates, and all drop the old
 * authority. Within a round, clusters with the old files and with the new files verify each other. windrose contacts no cluster, so
 * only the operator can say that a round has reached all of them.
 */

/** The steps that begin the second round and the third. Their commands differ, so that one that is repeated skips no round. */
export const ROUNDS: Readonly<Record<'certify' | 'retire', FleetStep>> = {
  certify: step(
    'When all clusters and agents run with these files, and all clients of the APIs have the new operator/ca.crt, replace the certificates:',
    'windrose fleet sync --clients-trust-ca',
  ),
  retire: step(
    'When all clusters run with their new certificates, drop the old authority:',
    'windrose fleet renew --finish',
  ),
}

/** What `fleet sync` does about the certificates. */
export interface RenewalRound {
  readonly authority: PrivateAuthority
  /** The certificates of these authorities are replaced. */
  readonly retiring?: readonly X509Certificate[]
  /** Ends the renewal, after the files of the clusters are written. */
  readonly finish?: () => void
  readonly steps: readonly FleetStep[]
}

/** Stays in the present round, unless the operator asks for the `next` one. Throws a CommandFailure. */
export async function findRound(
  { dir, clusters }: ClusterFleet,
  next: keyof typeof ROUNDS | undefined,
): Promise<RenewalRound> {
  const authority = await readAuthority(dir)
  if (!isRenewing(dir)) return { authority, steps: [] }
  const retiring = readCertificates(join(dir, AUTHORITY.retiring))
  const hasOld = clusters.some(({ vantage }) => {
    const file = join(dir, vantage, SECRET_FILE)
    const secret = readSecretManifest(file)
    const served = readCertificates(file, `${secret['api.crt'] ?? ''}${secret['store.crt'] ?? ''}`)
    return served.some((certificate) => retiring.some(({ publicKey }) => certificate.verify(publicKey)))
  })
  if (hasOld && next === 'retire')
    throw new CommandFailure(
      'the clusters still have their old certificates: "windrose fleet sync" names the next step',
    )
  if (hasOld && next === 'certify') return { authority, retiring, steps: [ROUNDS.retire] }
  if (next !== 'retire') return { authority, steps: [hasOld ? ROUNDS.certify : ROUNDS.retire] }
  return {
    authority: { ...authority, cert: withoutCertificates(authority.cert, retiring) },
    finish: () => finishRenewal(dir, false),
    steps: [
      step('That ends the renewal. Back up this folder, and let the clients of the APIs drop the old authority.'),
    ],
  }
}
