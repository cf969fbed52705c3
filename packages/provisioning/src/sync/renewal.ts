import type { X509Certificate } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { replaceFileSync } from '@windrose/system'
import {
  AUTHORITY,
  finishRenewal,
  isCertificateAmong,
  isOwnAuthority,
  isRenewing,
  readAuthority,
  readCertificates,
  withoutCertificates,
} from '../folder/authorities.ts'
import { CA_FILE, certificatePaths } from '../folder/layout.ts'
import { certifiedNames } from '../folder/read-folder.ts'
import { type CarriedFiles, fetchFiles, fileOf, textIn } from '../remote/transfer.ts'
import type { Renewal } from '../steps/pending-work.ts'
import type { SeenMachine } from './survey.ts'

type Use = 'store' | 'api'

/** The change from the retiring authorities of a folder to its new one. Certificates of other authorities stay. */
export class AuthorityChange {
  readonly #dir: string
  readonly #retiring: readonly X509Certificate[]
  readonly #fresh: readonly X509Certificate[]

  /** Undefined outside a renewal. */
  static of(dir: string): AuthorityChange | undefined {
    return isRenewing(dir) ? new AuthorityChange(dir) : undefined
  }

  private constructor(dir: string) {
    this.#dir = dir
    this.#retiring = readCertificates(join(dir, AUTHORITY.retiring))
    this.#fresh = readCertificates(join(dir, AUTHORITY.cert)).filter(
      (certificate) => isOwnAuthority(certificate) && !isCertificateAmong(certificate, this.#retiring),
    )
  }

  /** Whether a machine has an authority of a renewal from another folder. This one may then have been retired itself. */
  isOvertaken(machine: SeenMachine): boolean {
    return trustedBy(machine).some(
      (certificate) =>
        isOwnAuthority(certificate) && !isCertificateAmong(certificate, [...this.#retiring, ...this.#fresh]),
    )
  }

  /** All that is left to do. */
  findStages(machines: readonly SeenMachine[]): Renewal {
    const those = (needs: (machine: SeenMachine) => boolean) => machines.filter(needs).map(({ member }) => member)
    const isOld = (certificate: X509Certificate | undefined): boolean =>
      this.#retiring.some(({ publicKey }) => certificate?.verify(publicKey))
    return {
      untrusting: those((machine) =>
        this.#fresh.some((certificate) => !isCertificateAmong(certificate, trustedBy(machine))),
      ),
      stores: those((machine) => isOld(certificateOf(machine, 'store'))),
      apis: those((machine) => isOld(certificateOf(machine, 'api'))),
      trustingOld: those((machine) =>
        this.#retiring.some((certificate) => isCertificateAmong(certificate, trustedBy(machine))),
      ),
    }
  }

  /** The machine's ca.crt with the new authority. */
  async bundleFor(machine: SeenMachine, keepsOld: boolean): Promise<CarriedFiles> {
    const text = textIn(await fetchFiles(machine.state.shell, [CA_FILE]), CA_FILE)
    const rest = withoutCertificates(text, keepsOld ? this.#fresh : [...this.#fresh, ...this.#retiring])
    return keep(machine, { [CA_FILE]: this.#fresh.join('') + rest })
  }

  /** A new key and certificate, with the names and addresses of the present one. */
  async certify(machine: SeenMachine, use: Use): Promise<CarriedFiles> {
    const { hosts, addresses } = certifiedNames(certificateOf(machine, use)!)
    const { cert, key } = await (await readAuthority(this.#dir)).issue(hosts, addresses)
    const [certFile, keyFile] = certificatePaths(machine.state.settings, use)
    return keep(machine, { [certFile!]: cert, [keyFile!]: key })
  }

  finish(keepsOld: boolean): void {
    finishRenewal(this.#dir, keepsOld)
  }
}

/** The files that a renewal replaces. */
export function renewedPaths(machine: SeenMachine): readonly string[] {
  return [
    CA_FILE,
    ...certificatePaths(machine.state.settings, 'store'),
    ...certificatePaths(machine.state.settings, 'api'),
  ]
}

/** Whether a server has the certificate of its API where a renewal does not replace it. */
export function keepsCertificateElsewhere(machine: SeenMachine): boolean {
  return (
    machine.state.settings.control?.cert_file !== undefined &&
    certificatePaths(machine.state.settings, 'api').length === 0
  )
}

/** Returns the authorities in a machine's ca.crt. */
export function trustedBy({ name, state }: Pick<SeenMachine, 'name' | 'state'>): readonly X509Certificate[] {
  return readCertificates(`/etc/${CA_FILE} on ${name}`, textIn(state.files, CA_FILE))
}

function certificateOf(machine: SeenMachine, use: Use): X509Certificate | undefined {
  const [path = ''] = certificatePaths(machine.state.settings, use)
  return readCertificates(`/etc/${path} on ${machine.name}`, textIn(machine.state.files, path))[0]
}

/** The folder must be able to set the machine up again. */
function keep({ folder }: SeenMachine, texts: Readonly<Record<string, string>>): CarriedFiles {
  for (const [path, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    replaceFileSync(join(folder, path), text, { mode: 0o600 })
  }
  return new Map(Object.entries(texts).map(([path, text]) => [path, fileOf(text)]))
}
