import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { addDashboard } from './add-dashboard.ts'

const LOCAL = { address: '127.0.0.1', family: 4, port: 8053 }
const ANYWHERE = { address: '0.0.0.0', family: 4, port: 8443 }

let dir
let made
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'windrose-dashboard-'))
  made = 0
})
afterEach(() => rmSync(dir, { recursive: true }))

const makeCertificate = async () => ({ cert: `cert ${++made}`, key: 'key' })
const add = (address, more = {}, stateDir = dir) =>
  addDashboard({ listen: [LOCAL], ...more }, stateDir, { address, makeCertificate })

test('an address beyond loopback gets a certificate at the first start, and keeps it', async () => {
  await add(ANYWHERE)
  const { listen, tls } = await add(ANYWHERE)
  expect([listen, readFileSync(tls.certFile, 'utf8')]).toEqual([[LOCAL, ANYWHERE], 'cert 1'])
  expect(statSync(tls.keyFile).mode & 0o777).toBe(0o600)
})

test('no certificate is made for loopback, or if the configuration names one', async () => {
  const tls = { certFile: 'own.crt', keyFile: 'own.key' }
  expect([(await add(ANYWHERE, { tls })).tls, (await add({ ...LOCAL, port: 1 })).tls, made]).toEqual([
    tls,
    undefined,
    0,
  ])
})

test('the start is refused if the certificate cannot be kept', async () => {
  await expect(add(ANYWHERE, {}, join(dir, 'missing'))).rejects.toThrow('cannot write the certificate of --dashboard')
})
