/** A prober with kept connections watches 300 addresses of real web servers, in a network of its own. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, closeSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import net from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startProber } from '@windrose/agent'
import { CHECK_DEFAULTS, HTTP_DEFAULTS, makeProbeTarget, TargetState } from '@windrose/health'
import { loadLibc } from '@windrose/system'
import { createAuthority } from '../../packages/agent/src/testing/certificates.ts'
import { namespaceOf, newNamespace } from '../support/namespace.ts'
import { eventually } from '../support/processes.ts'
import { describeAsRoot } from '../support/veth.ts'

const COUNT = 300
const env = { ...process.env, PATH: `${process.env.PATH}:/usr/sbin` }
const ok = (_, response) => response.end('ok')

describeAsRoot('a check with keep_connection', () => {
  const closers = []
  let folder: string
  beforeEach(async () => {
    const libc = await loadLibc()
    const fd = newNamespace(libc)
    folder = mkdtempSync(join(tmpdir(), 'windrose-kept-'))
    chmodSync(folder, 0o755)
    closers.push(
      () => closeSync(fd),
      namespaceOf(libc, fd).enter(),
      () => rmSync(folder, { recursive: true }),
    )
    execFileSync('ip', ['link', 'set', 'lo', 'up'], { env })
  })
  afterEach(async () => {
    for (const close of closers.splice(0).reverse()) await close()
  })

  async function watch(keys, localDir = undefined) {
    const timing = {
      intervalMs: 5000,
      timeoutMs: 4000,
      fastIntervalMs: 1000,
      downAfterMs: 2000,
      keepConnectionMs: 600_000,
    }
    const check = {
      ...CHECK_DEFAULTS,
      ...HTTP_DEFAULTS,
      headers: {},
      name: 'web',
      type: 'http',
      port: 8080,
      host: 'web.test',
      ...timing,
      ...keys,
    }
    const targets = Array.from({ length: COUNT }, (_, i) => ({
      ...makeProbeTarget(`127.1.${i >> 7}.${(i & 127) + 1}`, 'ipv4', check),
      site: 'fra',
    }))
    const failures = new Set()
    const onResult = (_, { outcome, reason }) => outcome === 'failure' && failures.add(reason)
    const prober = startProber({
      name: 'ns1',
      localDir,
      descriptors: 2000,
      random: () => 0.5,
      now: Date.now,
      onStateChange() {},
      onResult,
    })
    closers.push(() => prober.stop())
    prober.setTargets(targets, [])
    const until = (wanted) =>
      eventually(
        async () => [...new Set(prober.states({ ids: targets.map(({ id }) => id) }))],
        (states) => `${states}` === `${wanted}`,
      )
    await until(TargetState.up)
    return { prober, failures, until }
  }

  async function listen(server) {
    closers.push(() => server.close().closeAllConnections())
    await once(server.listen(8080, '0.0.0.0'), 'listening')
    return server
  }

  async function run(program, args, settings) {
    writeFileSync(join(folder, 'server.conf'), settings)
    writeFileSync(join(folder, 'page'), 'ok')
    chmodSync(join(folder, 'page'), 0o644)
    // Apache signals its whole process group when it stops.
    const child = spawn(program, args, { env, cwd: folder, stdio: 'ignore', detached: true })
    closers.push(() => child.kill() && once(child, 'exit'))
    await eventually(
      () => fetch('http://127.0.0.1:8080/page').then(({ status }) => status, String),
      (status) => status === 200,
    )
  }

  const modules = ['mpm_event', 'authz_core'].map(
    (name) => `LoadModule ${name}_module /usr/lib/apache2/modules/mod_${name}.so\n`,
  )
  const ORIGINS = {
    Node: () => listen(http.createServer(ok)),
    nginx: () =>
      run(
        'nginx',
        ['-p', folder, '-e', 'log', '-c', 'server.conf'],
        'daemon off; master_process off; pid pid; events {} http { access_log off; server { listen 8080; root .; } }',
      ),
    Apache: () =>
      run(
        'apache2',
        ['-d', folder, '-f', 'server.conf', '-DFOREGROUND'],
        `${modules.join('')}ServerName web.test\nListen 0.0.0.0:8080\nUser nobody\nGroup nogroup\nErrorLog log\nPidFile pid\nDocumentRoot ${folder}\n`,
      ),
  }

  // Apache closes an idle connection after 5 s, and Node a second later: just when the next probe comes.
  test.each([
    ['nginx', 5000],
    ['Apache', 5000],
    ['Node', 6000],
  ])('has no failure when %s closes idle connections by default', async (name, intervalMs) => {
    await ORIGINS[name]()
    const { prober, failures } = await watch({ path: '/page', intervalMs })
    await eventually(
      async () => prober.stats().results.success,
      (successes) => successes >= 3 * COUNT,
    )
    expect([...failures].filter((reason) => !reason.includes(' within '))).toEqual([])
  })

  test.each([
    ['closes its listener', (server) => net.Server.prototype.close.call(server), /connection refused/],
    [
      'lets only established connections pass',
      () =>
        execFileSync('nft', ['table ip t { chain c { type filter hook input priority 0; tcp flags == syn drop; }; }'], {
          env,
        }),
      /no connection within/,
    ],
    [
      'gets the certificate of another name',
      (server, authority) => server.setSecureContext(authority.issue('DNS:other.test')),
      /certificate/,
    ],
  ])('takes a site down that %s, although its old connections work', async (_, change, reason) => {
    const authority = createAuthority()
    closers.push(() => authority.remove())
    const server = await listen(
      https.createServer({ ...authority.issue('DNS:web.test'), keepAliveTimeout: 600_000 }, ok),
    )
    const { failures, until } = await watch({ type: 'https', verify: true, caFile: 'ca.pem' }, authority.directory)
    change(server, authority)
    await until(TargetState.down)
    expect([...failures].join()).toMatch(reason)
  })
})
