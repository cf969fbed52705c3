import { once } from 'node:events'
import { copyFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { createAuthority } from '../../agent/src/testing/certificates.ts'
import { loadKubeconfig } from './load-kubeconfig.ts'

test('a rotated client certificate is used by the next request', async () => {
  const authority = createAuthority()
  const options = { ...authority.issue('IP:127.0.0.1'), requestCert: true, rejectUnauthorized: false }
  const server = createServer(options, ({ socket }, response) =>
    response.end(JSON.stringify(socket.getPeerCertificate().subjectaltname)),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const [file, cert, key] = ['kubeconfig', 'client.crt', 'client.key'].map((name) => join(authority.directory, name))
  const cluster = { server: `https://127.0.0.1:${server.address().port}`, 'certificate-authority': authority.caFile }
  const config = {
    clusters: [{ name: 'a', cluster }],
    users: [{ name: 'a', user: { 'client-certificate': cert, 'client-key': key } }],
    contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }],
  }
  writeFileSync(file, JSON.stringify(config))
  const api = loadKubeconfig(file, 'a')
  try {
    for (const name of ['DNS:first', 'DNS:second']) {
      const { certFile, keyFile } = authority.issue(name)
      copyFileSync(certFile, cert)
      copyFileSync(keyFile, key)
      expect(await api.request('/', { signal: new AbortController().signal, silenceMs: 60_000 })).toBe(name)
    }
  } finally {
    server.close()
    authority.remove()
  }
})
