import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export interface Identity {
  readonly key: Buffer
  readonly cert: Buffer
  readonly keyFile: string
  readonly certFile: string
}

export interface Authority {
  /** The directory with the files. Tests may put other files there. */
  readonly directory: string
  readonly caFile: string
  /** Makes a certificate of this authority for the names (`DNS:a.test,IP:127.0.0.1`), valid for this many days. */
  issue(altNames: string, days?: number): Identity
  /** The same, valid between two times in epoch milliseconds. */
  issueBetween(altNames: string, from: number, to: number): Identity
  /** Makes a self-signed certificate for the names. */
  selfSigned(altNames: string): Identity
  remove(): void
}

const NEW_KEY = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes']

/** A certificate authority for tests. */
export function createAuthority(): Authority {
  const directory = mkdtempSync(join(tmpdir(), 'windrose-tls-'))
  const openssl = (...args: string[]) => execFileSync('openssl', args, { cwd: directory, stdio: 'pipe' })
  openssl('req', '-x509', ...NEW_KEY, '-keyout', 'ca.key', '-out', 'ca.pem', '-days', '365', '-subj', '/CN=Test CA')
  let issued = 0
  const identityOf = (keyFile: string, certFile: string): Identity => {
    return { keyFile, certFile, key: readFileSync(keyFile), cert: readFileSync(certFile) }
  }
  return {
    directory,
    caFile: join(directory, 'ca.pem'),
    issue(altNames, days = 90) {
      const file = (suffix: string) => join(directory, `${issued}.${suffix}`)
      issued++
      writeFileSync(file('ext'), `subjectAltName=${altNames}\n`)
      openssl('req', '-new', ...NEW_KEY, '-keyout', file('key'), '-out', file('csr'), '-subj', '/CN=test')
      const signing = ['-CA', 'ca.pem', '-CAkey', 'ca.key', '-CAcreateserial', '-extfile', file('ext')]
      openssl('x509', '-req', '-in', file('csr'), ...signing, '-out', file('pem'), '-days', `${days}`)
      return identityOf(file('key'), file('pem'))
    },
    issueBetween(altNames, from, to) {
      const file = (suffix: string) => join(directory, `${issued}.${suffix}`)
      issued++
      // Before OpenSSL 3.4, only the command `ca` sets the start of a certificate.
      const settings = `database=${file('db')}\nnew_certs_dir=.\nrand_serial=yes\ndefault_md=sha256\npolicy=any`
      writeFileSync(file('cnf'), `[own]\n${settings}\n[any]\nCN=optional\n[names]\nsubjectAltName=${altNames}\n`)
      writeFileSync(file('db'), '')
      openssl('req', '-new', ...NEW_KEY, '-keyout', file('key'), '-out', file('csr'), '-subj', '/CN=test')
      const stamp = (timeMs: number) => new Date(timeMs).toISOString().replace(/[-:T]|\.\d+/g, '')
      const signing = [
        '-config',
        file('cnf'),
        '-name',
        'own',
        '-extensions',
        'names',
        '-cert',
        'ca.pem',
        '-keyfile',
        'ca.key',
      ]
      const dates = ['-startdate', stamp(from), '-enddate', stamp(to)]
      openssl('ca', '-batch', '-notext', ...signing, ...dates, '-in', file('csr'), '-out', file('pem'))
      return identityOf(file('key'), file('pem'))
    },
    selfSigned(altNames) {
      const key = join(directory, `${issued}.key`)
      const pem = join(directory, `${issued}.pem`)
      issued++
      const names = ['-subj', '/CN=test', '-addext', `subjectAltName=${altNames}`]
      openssl('req', '-x509', ...NEW_KEY, '-keyout', key, '-out', pem, '-days', '90', ...names)
      return identityOf(key, pem)
    },
    remove: () => rmSync(directory, { recursive: true, force: true }),
  }
}
