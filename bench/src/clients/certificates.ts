import { execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Paths of PEM files. */
export interface Certificates {
  readonly authority: string
  /** A server's certificate with its key. */
  readonly server: string
}

/** Makes an authority in `folder`, and a certificate of it for `name`, which may be a wildcard. */
export function makeCertificates(folder: string, name: string): Certificates {
  mkdirSync(folder, { recursive: true })
  const make = (file: string, ...more: string[]): string => {
    const key = join(folder, `${file}.key`)
    const certificate = join(folder, `${file}.crt`)
    const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', key]
    const args = ['req', '-x509', ...newKey, '-out', certificate, '-subj', `/CN=${file}`, '-days', '2', ...more]
    execFileSync('openssl', args, { cwd: folder, stdio: 'pipe' })
    return readFileSync(certificate, 'utf8') + readFileSync(key, 'utf8')
  }
  make('authority')
  const extensions = ['-addext', 'basicConstraints=CA:FALSE', '-addext', `subjectAltName=DNS:${name}`]
  const server = join(folder, 'server.pem')
  writeFileSync(server, make('server', '-CA', 'authority.crt', '-CAkey', 'authority.key', ...extensions))
  return { authority: join(folder, 'authority.crt'), server }
}
