import { X509Certificate } from 'node:crypto'
import { existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { AUTHORITY_NAME, createPrivateAuthority, openPrivateAuthority, type PrivateAuthority } from './authority.ts'
import type { NewFile } from './write-new-files.ts'

/** Paths in the folder of `init`. The retiring files exist only during a renewal; `cert` then has the old authorities too. */
export const AUTHORITY = {
  cert: 'operator/ca.crt',
  key: 'operator/ca.key',
  retiring: 'operator/retiring.crt',
  retiringKey: 'operator/retiring.key',
} as const

/** Reads the certificate authority of a folder. Throws a CommandFailure. */
export async function readAuthority(dir: string): Promise<PrivateAuthority> {
  const cert = join(dir, AUTHORITY.cert)
  const key = join(dir, AUTHORITY.key)
  try {
    return await openPrivateAuthority({ cert: readTextFile(cert), key: readTextFile(key) }, new Date())
  } catch (error) {
    throw new CommandFailure(
      `cannot issue a certificate with ${cert} and ${key} (${(error as Error).message}): restore these files, or make a new authority with "windrose fleet renew"`,
    )
  }
}

/** The files that begin a renewal, in the order in which to write them. A company's own authorities stay. */
export async function beginRenewal(trusted: readonly X509Certificate[]): Promise<NewFile[]> {
  const { cert, key } = await createPrivateAuthority(new Date())
  return [
    { path: AUTHORITY.cert, text: cert + trusted.join('') },
    { path: AUTHORITY.key, text: key, isSecret: true },
    { path: AUTHORITY.retiring, text: trusted.filter(isOwnAuthority).join('') },
  ]
}

/** Whether `fleet renew` or `fleet recover` has begun a renewal that has not ended. */
export function isRenewing(dir: string): boolean {
  return existsSync(join(dir, AUTHORITY.retiring))
}

/** Ends the renewal of the authority. With `keepsOld`, the folder goes on trusting the retired ones. */
export function finishRenewal(dir: string, keepsOld: boolean): void {
  const file = join(dir, AUTHORITY.cert)
  const retiring = readCertificates(join(dir, AUTHORITY.retiring))
  if (!keepsOld) replaceFileSync(file, withoutCertificates(readTextFile(file), retiring))
  for (const path of [AUTHORITY.retiringKey, AUTHORITY.retiring]) rmSync(join(dir, path), { force: true })
}

/** Whether windrose has made this authority. */
export function isOwnAuthority({ subject = '' }: X509Certificate): boolean {
  return subject.startsWith(AUTHORITY_NAME)
}

const PEM = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n?/g

/** The certificates in a PEM file; none if it is missing. Throws a CommandFailure. */
export function readCertificates(
  file: string,
  text: string = existsSync(file) ? readTextFile(file) : '',
): X509Certificate[] {
  try {
    return (text.match(PEM) ?? []).map((pem) => new X509Certificate(pem))
  } catch {
    throw new CommandFailure(`${file} has a damaged certificate: replace it`)
  }
}

/** Whether a certificate is one of the others. */
export function isCertificateAmong(certificate: X509Certificate, others: readonly X509Certificate[]): boolean {
  return others.some(({ raw }) => raw.equals(certificate.raw))
}

/** The text of a bundle without some of its certificates. */
export function withoutCertificates(text: string, unwanted: readonly X509Certificate[]): string {
  return text.replaceAll(PEM, (pem) => (isCertificateAmong(new X509Certificate(pem), unwanted) ? '' : pem))
}
