import type { X509Certificate } from 'node:crypto'
import { type Authority, buildChain, commonNameOf, readPemAuthorities, readSentCertificates } from '@windrose/agent'
import type { Check, TlsOptions } from '@windrose/health'
import type { Store } from '@windrose/store'
import { findLocalFile, loadText, type Machine, type StoreAccess } from '@windrose/system'
import { printableText } from '@windrose/text'
import { type CredentialEnd, credentialTerm } from './credential-end.ts'

/** A file with certificates that a process uses. */
export interface CertificateFile {
  /** A path. For a check, a name in the local directory. */
  readonly file: string
  readonly use: 'the control API' | 'stores' | 'checks' | 'authorities'
  /** What the process has loaded, if that may differ from the file. */
  readonly text?: string
}

/** The end of a certificate, and where the certificate was found. */
export interface CertificateEnd extends CredentialEnd {
  /** Undefined if a store has presented it. */
  readonly file?: string | undefined
}

/** The certificates that one scan has found. */
export interface CertificateScan {
  /** A certificate is listed once for each use. */
  readonly ends: readonly CertificateEnd[]
  readonly unreadable: readonly string[]
}

/** How often servers and agents scan, so that a renewal soon ends its note. */
export const SCAN_MS = 10_000

/** The files with the authorities and client certificates of the stores. */
export function filesOfStores(stores: readonly StoreAccess[]): readonly CertificateFile[] {
  return [
    ...filesFor(
      'stores',
      stores.map(({ certFile }) => certFile),
    ),
    ...filesFor(
      'authorities',
      stores.map(({ caFile }) => caFile),
    ),
  ]
}

/** The files with the client certificates of checks. Their authorities are left out, because the probes watch those. */
export function filesOfChecks(checks: readonly Check[]): readonly CertificateFile[] {
  const settings = checks as readonly { readonly certFile?: string; readonly tls?: TlsOptions }[]
  return filesFor(
    'checks',
    settings.map(({ certFile, tls }) => certFile ?? tls?.certFile),
  )
}

/** Some certificate files with one use, each once. */
export function filesFor(
  use: CertificateFile['use'],
  files: readonly (string | undefined)[],
): readonly CertificateFile[] {
  return [...new Set(files)].flatMap((file) => (file === undefined ? [] : { file, use }))
}

interface ReadFile extends CertificateFile {
  /** Those of the last time that the file had any. */
  readonly certificates: readonly Authority[]
  readonly isReadable: boolean
}

interface Handshakes {
  /** In monotonic milliseconds. */
  readonly at: number
  readonly linkSince: number
  /** By `HOST:PORT`. Empty for a node that has never answered. */
  readonly chains: ReadonlyMap<string, readonly X509Certificate[]>
}

/** Finds when the certificates of a server or agent end. What it cannot read keeps its last known end. */
export class CertificateWatch {
  readonly #machine: Pick<Machine, 'clock' | 'disk'>
  readonly #stores: readonly Store[]
  readonly #localDir: string | undefined
  readonly #handshakes = new Map<Store, Handshakes>()
  #files: readonly ReadFile[] = []
  #scanning: Promise<CertificateScan> | undefined

  constructor(machine: Pick<Machine, 'clock' | 'disk'>, stores: readonly Store[], localDir: string | undefined) {
    this.#machine = machine
    this.#stores = stores
    this.#localDir = localDir
  }

  /** Never rejects. Calls during a scan share it. */
  scan(files: readonly CertificateFile[]): Promise<CertificateScan> {
    this.#scanning ??= this.#scan(files).finally(() => {
      this.#scanning = undefined
    })
    return this.#scanning
  }

  async #scan(files: readonly CertificateFile[]): Promise<CertificateScan> {
    await Promise.all(this.#stores.map((store) => this.#askStore(store)))
    this.#files = await Promise.all(files.map((file) => this.#readFile(file)))
    const presented = this.#stores.flatMap((store) => [...(this.#handshakes.get(store)?.chains ?? [])])
    return {
      ends: [
        ...this.#files.flatMap((file) => this.#endsOfFile(file)),
        ...presented.flatMap(([node, chain]) => this.#endsOfChain(chain, `of the store at ${node}`)),
      ],
      unreadable: this.#files.flatMap(({ file, isReadable }) => (isReadable ? [] : file)),
    }
  }

  async #readFile({ file, use, text: loaded }: CertificateFile): Promise<ReadFile> {
    const { disk } = this.#machine
    const load = async (): Promise<string> =>
      loadText(disk, use === 'checks' ? await findLocalFile(disk, this.#localDir, file) : file)
    const text = loaded ?? (await load().catch(() => ''))
    const before = this.#files.filter((known) => known.file === file && known.use === use)
    const same = before.find((known) => known.text === text)
    if (same !== undefined) return same
    const found = readPemAuthorities(text)
    const isReadable = found.length > 0
    return { file, use, text, isReadable, certificates: isReadable ? found : (before[0]?.certificates ?? []) }
  }

  /** An open connection outlives the certificate that it began with, so only a new handshake shows a renewal. */
  async #askStore(store: Store): Promise<void> {
    const { clock } = this.#machine
    const last = this.#handshakes.get(store)
    const at = clock.monotonicMs()
    const linkSince = store.link.since
    if (last?.linkSince === linkSince) {
      const isUrgent = last.chains
        .values()
        .some(
          (chain) => chain.length === 0 || chain.some((certificate) => datesOf(certificate).dueAt <= clock.wallMs()),
        )
      if (at - last.at < (isUrgent ? URGENT_HANDSHAKE_MS : HANDSHAKE_MS)) return
    }
    const nodes = await store.readCertificates?.().catch(() => undefined)
    if (nodes === undefined) return
    const chains = [...nodes].map(
      ([node, leaf]) => [node, leaf ? readSentCertificates(leaf) : (last?.chains.get(node) ?? [])] as const,
    )
    this.#handshakes.set(store, { at, linkSince, chains: new Map(chains) })
  }

  /** A bundle may keep old authorities that nothing uses. One that is in use ends with its chain. */
  #endsOfFile({ file, use, certificates }: ReadFile): readonly CertificateEnd[] {
    const all = certificates.map(({ certificate }) => certificate)
    if (use !== 'authorities') return this.#endsOfChain(all, `for ${use} in ${file}`, file)
    const last = all.sort((a, b) => Date.parse(a.validTo) - Date.parse(b.validTo)).slice(-1)
    return last.map((certificate) => endOf(certificate, `in ${file}`, file))
  }

  #endsOfChain(sent: readonly X509Certificate[], where: string, file?: string): readonly CertificateEnd[] {
    const bundles = this.#files.filter(({ use }) => use === 'authorities')
    const { chain, anchor } = buildChain(
      sent,
      bundles.flatMap(({ certificates }) => certificates),
    )
    if (anchor === undefined) return sent.map((certificate) => endOf(certificate, where, file))
    const bundle = bundles.find(({ certificates }) => certificates.includes(anchor))!.file
    return chain.map((certificate) =>
      certificate === anchor.certificate ? endOf(certificate, `in ${bundle}`, bundle) : endOf(certificate, where, file),
    )
  }
}

const HANDSHAKE_MS = 600_000
const URGENT_HANDSHAKE_MS = 15_000

function datesOf({ validFrom, validTo }: X509Certificate): ReturnType<typeof credentialTerm> {
  return credentialTerm(Date.parse(validFrom), Date.parse(validTo))
}

function endOf(certificate: X509Certificate, where: string, file: string | undefined): CertificateEnd {
  const name = printableText(commonNameOf(certificate), 64)
  const fingerprint = certificate.fingerprint256.replaceAll(':', '').slice(0, 8)
  return {
    subject: `certificate ${name} ${fingerprint}`,
    title: `${certificate.ca ? 'CA ' : ''}certificate "${name}" ${where}`,
    file,
    ...datesOf(certificate),
  }
}
