import type { DesignedServer } from './member.ts'
import type { NewFile } from './write-new-files.ts'
// The certificate library needs it before it is loaded.
import 'reflect-metadata'
import { createPrivateKey, KeyObject, webcrypto, X509Certificate } from 'node:crypto'
import * as x509 from '@peculiar/x509'

/** A certificate and its private key, as PEM. */
export interface Certified {
  readonly cert: string
  readonly key: string
}

/** A private certificate authority for one installation. */
export interface PrivateAuthority extends Certified {
  /** Makes the certificate of a TLS server with these host names and addresses. */
  issue(hosts: readonly string[], addresses: readonly string[]): Promise<Certified>
}

/**
 * For how many years certificates are valid. Only `fleet renew` renews them, and expired ones would cut every server off from all stores on
 * the same day.
 */
export const CERTIFICATE_YEARS = 10

/** The start of the subject of each authority that windrose has made. */
export const AUTHORITY_NAME = 'CN=windrose authority'

const DAY_MS = 86_400_000
const P256 = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }

/** Makes a new certificate authority. */
export async function createPrivateAuthority(now: Date): Promise<PrivateAuthority> {
  // Clients that have two authorities of one name may try only the first.
  const name = `${AUTHORITY_NAME} ${now.toISOString()}`
  const keys = await makeKeys()
  const own = await x509.X509CertificateGenerator.createSelfSigned({
    ...termsOf(now),
    name,
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(true, 0, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.keyCertSign, true),
      await x509.SubjectKeyIdentifierExtension.create(keys.publicKey),
    ],
  })
  return openPrivateAuthority(toPem(own, keys.privateKey), now)
}

/** The authority of existing files. `cert` may have further certificates. Rejects if none is that of `key`, or if the key is not P-256. */
export async function openPrivateAuthority({ cert, key }: Certified, now: Date): Promise<PrivateAuthority> {
  const secret = createPrivateKey(key)
  const own = x509.PemConverter.decode(cert).find((der) =>
    new X509Certificate(Buffer.from(der)).checkPrivateKey(secret),
  )
  if (own === undefined) throw new Error('the key does not belong to the certificate')
  const { subjectName, publicKey: authorityKey } = new x509.X509Certificate(own)
  const signingKey = await webcrypto.subtle.importKey(
    'pkcs8',
    secret.export({ format: 'der', type: 'pkcs8' }),
    P256,
    false,
    ['sign'],
  )
  const issue = async (hosts: readonly string[], addresses: readonly string[]): Promise<Certified> => {
    const { publicKey, privateKey } = await makeKeys()
    const cert = await x509.X509CertificateGenerator.create({
      ...termsOf(now),
      subject: `CN=${hosts[0]?.split('.')[0] ?? 'windrose'}`,
      issuer: subjectName,
      publicKey,
      signingKey,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
        await x509.AuthorityKeyIdentifierExtension.create(authorityKey),
        new x509.SubjectAlternativeNameExtension([
          ...hosts.map((value) => ({ type: 'dns' as const, value })),
          ...addresses.map((value) => ({ type: 'ip' as const, value })),
        ]),
      ],
    })
    return toPem(cert, privateKey)
  }
  return { cert, key, issue }
}

function termsOf(now: Date) {
  return {
    // The clock of another machine may be behind.
    notBefore: new Date(now.getTime() - DAY_MS),
    notAfter: new Date(now.getTime() + CERTIFICATE_YEARS * 365.25 * DAY_MS),
    signingAlgorithm: P256,
  }
}

function makeKeys(): Promise<webcrypto.CryptoKeyPair> {
  return webcrypto.subtle.generateKey(P256, true, ['sign', 'verify'])
}

function toPem(cert: x509.X509Certificate, key: webcrypto.CryptoKey): Certified {
  return {
    cert: `${cert.toString('pem')}\n`,
    key: KeyObject.from(key).export({ format: 'pem', type: 'pkcs8' }).toString(),
  }
}

/** A new certificate of a server, and its key. `stem` is their path in the server's folder, without the ending. */
export async function certificateFiles(
  authority: PrivateAuthority,
  zone: string,
  { name, addresses }: DesignedServer,
  stem: string,
): Promise<NewFile[]> {
  const { cert, key } = await authority.issue(
    [`${name}.${zone}`],
    addresses.flatMap((entry) => [entry.address, ...(entry.private === undefined ? [] : [entry.private])]),
  )
  return [
    { path: `${name}/${stem}.crt`, text: cert },
    { path: `${name}/${stem}.key`, text: key, isSecret: true },
  ]
}
