import { createSecureContext, getCACertificates, type SecureContext, type SecureContextOptions } from 'node:tls'
import type { TlsOptions } from '@windrose/health'
import { findTextProblem, trustMachineAuthorities } from '@windrose/system'
import type { CheckFiles } from '../check-files.ts'
import { type Authority, readPemAuthorities, withoutCircles } from './authorities.ts'
import { CertificateChains } from './certificate-chain.ts'

/**
 * Returns the TLS context of a check, with its trusted authorities and client certificate, or a problem with one of the files. A
 * context is made once per set of files and versions, because parsing the authorities for every probe would be slow. Changed
 * files are read again.
 */
export type TrustStore = (options: TrustOptions) => Trust | { readonly problem: string }

interface Trust {
  readonly context: SecureContext
  readonly chains: CertificateChains
}

type TrustOptions = Pick<TlsOptions, 'caFile' | 'certFile' | 'keyFile' | 'minVersion' | 'maxVersion'>

/** Makes a `TrustStore` that reads the files of checks. */
export function createTrustStore(localFiles: CheckFiles): TrustStore {
  const contexts = new Map<string, { readonly texts: readonly string[]; readonly made: Trust }>()
  return ({ caFile, certFile, keyFile, minVersion, maxVersion }) => {
    const files = Object.entries({ ca: caFile, cert: certFile, key: keyFile }).flatMap(([part, name]) =>
      name === undefined ? [] : [{ part, name }],
    )
    const options: SecureContextOptions = {
      ...(minVersion === undefined ? {} : { minVersion }),
      ...(maxVersion === undefined ? {} : { maxVersion }),
    }
    const key = JSON.stringify([files, options])
    const known = contexts.get(key)
    let reading = ''
    try {
      const texts = files.map(({ name }) => {
        reading = name
        return localFiles.textOf(name)
      })
      if (known?.texts.every((text, i) => text === texts[i])) return known.made
      if (caFile === undefined) trustMachineAuthorities()
      let context = createSecureContext(options)
      let own: readonly Authority[] | undefined
      // Use one file at a time, so that the error names the right one.
      for (const { part, name } of files) {
        reading = name
        const text = localFiles.textOf(name)
        const problem = findTextProblem(text)
        if (problem !== undefined) throw new Error(problem)
        const certificates = readPemAuthorities(text)
        // A file without a certificate would give a context that trusts nobody, and every target would be down.
        if (part !== 'key' && certificates.length === 0) throw new Error(NO_CERTIFICATE)
        if (part === 'ca') own = certificates
        context = createSecureContext(Object.assign(options, part === 'ca' ? trusting(certificates) : { [part]: text }))
      }
      const made = { context, chains: new CertificateChains(() => own ?? readBuiltIn()) }
      contexts.set(key, { texts, made })
      return made
    } catch (error) {
      return { problem: `cannot use ${reading} for TLS: ${(error as Error).message}` }
    }
  }
}

const NO_CERTIFICATE =
  'it has no PEM certificate that can be read: expected "-----BEGIN CERTIFICATE-----"; "openssl x509 -inform der" converts DER'

/**
 * The options of TLS that trust these authorities. As with `curl --cacert`, each certificate is trusted, also an intermediate or the
 * server's own.
 */
function trusting(authorities: readonly Authority[]): SecureContextOptions {
  const usable = withoutCircles(authorities)
  if (usable === undefined)
    throw new Error(
      'its authorities sign each other in a circle: add the self-signed certificate of one, or remove one',
    )
  return { ca: usable.map(({ pem }) => pem), allowPartialTrustChain: true }
}

let builtIn: readonly Authority[] | undefined

/** The default authorities. Parsing them takes up to 50 ms, so it is done once, when a probe needs them. */
function readBuiltIn(): readonly Authority[] {
  builtIn ??= readPemAuthorities(getCACertificates().join('\n'))
  return builtIn
}
