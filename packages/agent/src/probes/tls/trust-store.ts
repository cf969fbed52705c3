import type { X509Certificate } from 'node:crypto'
import { createSecureContext, rootCertificates, type SecureContext, type SecureContextOptions } from 'node:tls'
import type { TlsOptions } from '@windrose/health'
import { plainSpaces } from '@windrose/system'
import type { CheckFiles } from '../check-files.ts'
import { parseCertificates } from './certificate-chain.ts'

/**
 * Returns the TLS context of a check, with its trusted authorities and client certificate, or a problem with one of the files. A
 * context is made once per set of files and versions, because parsing the authorities for every probe would be slow. Changed
 * files are read again.
 */
export type TrustStore = (options: TrustOptions) => Trust | { readonly problem: string }

interface Trust {
  readonly context: SecureContext
  /** The trusted authorities. They are parsed at the first call, because few probes need them. */
  readonly authorities: () => readonly X509Certificate[]
}

type TrustOptions = Pick<TlsOptions, 'caFile' | 'certFile' | 'keyFile' | 'minVersion' | 'maxVersion'>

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
      let context = createSecureContext(options)
      // Use one file at a time, so that the error names the right one.
      for (const { part, name } of files) {
        reading = name
        const text = plainSpaces(localFiles.textOf(name))
        // A file without a certificate would give a context that trusts nobody, and every target would be down.
        if (part !== 'key' && !text.includes('-----BEGIN CERTIFICATE-----'))
          throw new Error('it has no PEM certificate')
        context = createSecureContext(Object.assign(options, { [part]: text }))
      }
      let parsed: readonly X509Certificate[] | undefined
      const authorities = () => {
        parsed ??= parseCertificates(String(options.ca ?? rootCertificates))
        return parsed
      }
      const made = { context, authorities }
      contexts.set(key, { texts, made })
      return made
    } catch (error) {
      return { problem: `cannot use ${reading} for TLS: ${(error as Error).message}` }
    }
  }
}
