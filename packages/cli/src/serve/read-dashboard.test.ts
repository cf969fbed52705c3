import { X509Certificate } from 'node:crypto'
import { readDashboard } from './read-dashboard.ts'

test('the certificate of the dashboard is for localhost and its address, and comes with its authority', async () => {
  const { cert } = await (await readDashboard('192.0.2.53:8443')).makeCertificate()
  const [leaf, authority] = cert
    .match(/-----BEGIN[^-]*-----[^-]*-----END[^-]*-----/g)
    .map((pem) => new X509Certificate(pem))
  expect([leaf.checkHost('localhost'), leaf.checkIP('192.0.2.53')]).toEqual(['localhost', '192.0.2.53'])
  expect(leaf.verify(authority.publicKey)).toBe(true)
})

test('--dashboard without a port is refused', async () => {
  await expect(readDashboard('0.0.0.0')).rejects.toThrow('expected ADDRESS:PORT')
})
