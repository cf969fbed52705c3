import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** How a certificate is made. */
export interface Recipe {
  /** The name of the certificate that signs it. Without one it is self-signed. */
  readonly by?: string
  /** The name of a certificate whose key and subject it has, as after a renewal or a cross-signature. */
  readonly as?: string
  /** The common name. By default its own name. */
  readonly subject?: string
  /** Days from now. */
  readonly from?: number
  readonly to?: number
  /** Lines of an OpenSSL configuration. By default those of an authority. */
  readonly extensions?: readonly string[]
}

/** Certificates that sign each other, for tests of chains. */
export interface Hierarchy {
  readonly directory: string
  /** The certificates of these names, such as `leaf middle`, in one text. */
  pem(names: string): string
  /** What a server needs to send these certificates. It has the key of the first. */
  identity(names: string): { readonly key: string; readonly cert: string }
  /** Writes a new file, and returns its path. */
  write(content: string | Uint8Array): string
  remove(): void
}

/** Makes the certificates in the order of the recipes. */
export function createHierarchy(recipes: Readonly<Record<string, Recipe>>): Hierarchy {
  const directory = mkdtempSync(join(tmpdir(), 'windrose-chains-'))
  const openssl = (...args: string[]) => execFileSync('openssl', args, { cwd: directory, stdio: 'pipe' })
  const read = (file: string): string => readFileSync(join(directory, file), 'utf8')
  const keyFileName = (name: string): string => `${recipes[name]!.as ?? name}.key`
  const stamp = (days: number): string =>
    new Date(Date.now() + days * 86_400_000).toISOString().replace(/[-:T]|\.\d+/g, '')
  for (const [name, recipe] of Object.entries(recipes)) {
    const { by, as, subject = as ?? name, from = -100, to = 900, extensions = ['basicConstraints=CA:TRUE'] } = recipe
    const key = as === undefined ? [...NEW_KEY, '-keyout', keyFileName(name)] : ['-key', keyFileName(name)]
    openssl('req', '-new', ...key, '-out', 'request', '-subj', `/CN=${subject}`)
    // Before OpenSSL 3.4, only the command `ca` sets the start of a certificate.
    writeFileSync(join(directory, 'settings'), [SETTINGS, ...extensions, ''].join('\n'))
    writeFileSync(join(directory, 'issued'), '')
    const signer = [...(by === undefined ? ['-selfsign'] : ['-cert', `${by}.pem`]), '-keyfile', keyFileName(by ?? name)]
    const settings = ['-config', 'settings', '-name', 'own', ...(extensions.length > 0 ? ['-extensions', 'added'] : [])]
    const dates = ['-startdate', stamp(from), '-enddate', stamp(to)]
    openssl('ca', '-batch', '-notext', ...settings, ...signer, ...dates, '-in', 'request', '-out', `${name}.pem`)
  }
  const pem = (names: string): string => names.replace(/(\S+) ?/g, (_, name: string) => read(`${name}.pem`))
  let written = 0
  return {
    directory,
    pem,
    identity: (names) => ({ key: read(keyFileName(names.split(' ')[0]!)), cert: pem(names) }),
    write(content) {
      const path = join(directory, `file-${written++}`)
      writeFileSync(path, content)
      return path
    },
    remove: () => rmSync(directory, { recursive: true, force: true }),
  }
}

const NEW_KEY = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes']
const SETTINGS =
  '[own]\ndatabase=issued\nnew_certs_dir=.\nrand_serial=yes\ndefault_md=sha256\npolicy=any\n[any]\nCN=optional\n[added]'
