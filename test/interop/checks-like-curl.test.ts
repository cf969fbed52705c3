/** Asks the same server with an https check and with `curl --cacert`. docs/checks.md lists where they differ. */
import { execFile, execFileSync } from 'node:child_process'
import { X509Certificate } from 'node:crypto'
import { createServer } from 'node:https'
import { createHierarchy } from '../../packages/agent/src/testing/hierarchy.ts'
import { runProbe, useServers } from '../../packages/agent/src/testing/served.ts'

const HOST = 'www.example.test'
const named = (names: string) => ({ by: 'middle', extensions: [`subjectAltName=${names}`] })
const { extensions } = named(`DNS:${HOST}`)
const EXPIRED = { from: -100, to: -1 }
const made = createHierarchy({
  root: {},
  middle: { by: 'root' },
  leaf: { by: 'middle', extensions },
  lower: { by: 'middle' },
  deep: { by: 'lower', extensions },
  direct: { by: 'root', extensions },
  own: { extensions },
  stranger: {},
  namesake: { subject: 'root' },
  'old-root': EXPIRED,
  cross: { as: 'root', by: 'stranger' },
  'old-cross': { as: 'root', by: 'old-root', ...EXPIRED },
  'back-cross': { as: 'stranger', by: 'root' },
  'v1-root': { as: 'root', extensions: [] },
  'expired-root': { as: 'root', ...EXPIRED },
  'expired-middle': { as: 'middle', by: 'root', ...EXPIRED },
  'early-middle': { as: 'middle', by: 'root', from: 5 },
  'plain-middle': { as: 'middle', by: 'root', extensions: ['basicConstraints=CA:FALSE'] },
  'last-middle': { as: 'middle', by: 'root', extensions: ['basicConstraints=CA:TRUE,pathlen:0'] },
  'bound-middle': {
    as: 'middle',
    by: 'root',
    extensions: ['basicConstraints=CA:TRUE', 'nameConstraints=permitted;DNS:other.test'],
  },
  'expired-leaf': { by: 'middle', extensions, ...EXPIRED },
  'early-leaf': { by: 'middle', extensions, from: 5 },
  client: { by: 'middle', extensions: [...extensions, 'extendedKeyUsage=clientAuth'] },
  wildcard: named('DNS:*.example.test'),
  partial: named('DNS:w*.example.test'),
  address: { ...named('IP:127.0.0.1'), subject: HOST },
  'common-name': { by: 'middle', subject: HOST, extensions: ['basicConstraints=CA:FALSE'] },
  'common-address': { by: 'middle', subject: '127.0.0.1', extensions: ['basicConstraints=CA:FALSE'] },
  'other-address': { by: 'middle', subject: '127.0.0.2', extensions: ['basicConstraints=CA:FALSE'] },
  'hidden-address': { ...named('DNS:other.test'), subject: '127.0.0.1' },
})
const { listen } = useServers()
afterAll(() => made.remove())

/** Whether curl accepts the server, and the result of the check. */
async function ask(sent: string, ca: string | Uint8Array, host = HOST) {
  const port = await listen(createServer(made.identity(sent), (_, response) => response.end()))
  const caFile = made.write(ca)
  const args = ['-q', '-s', '--noproxy', '*', '--cacert', caFile, '--connect-to', `::127.0.0.1:${port}`]
  const code = await new Promise((resolve) =>
    execFile('curl', [...args, `https://${host}/`], (error) => resolve(error?.code ?? 0)),
  )
  // 60 is a refused certificate, and 77 a refused file. Another code would mean that the test is broken.
  expect([0, 60, 77]).toContain(code)
  const { outcome, degraded, reason } = await runProbe({ type: 'https', port, host, verify: true, caFile })
  return { curl: code === 0, outcome, degraded, reason }
}

const ACCEPTED = { curl: true, outcome: 'success', degraded: false, reason: 'status 200' }
const refused = (reason: string) => ({ curl: false, outcome: 'failure', reason: expect.stringContaining(reason) })

test.each([
  ['a self-signed certificate that is in the file', 'own', 'own'],
  ['a certificate of the root', 'direct', 'root'],
  ['an intermediate', 'leaf middle', 'root'],
  ['a chain with its root', 'leaf middle root', 'root'],
  ['intermediates in the wrong order', 'deep root middle lower', 'root'],
  ['an extra certificate', 'leaf stranger middle', 'root'],
  ['an extra certificate that has expired', 'leaf middle old-root', 'root'],
  ['a certificate that is sent twice', 'leaf leaf middle middle', 'root'],
  ['a cross-signature that is needed', 'leaf middle cross', 'stranger'],
  ['a cross-signature that is not needed', 'leaf middle cross', 'root'],
  ['an expired cross-signature that is not needed', 'leaf middle old-cross', 'old-root root'],
  ['an expired intermediate before its renewal', 'leaf expired-middle middle', 'root'],
  ['an expired intermediate whose renewal is in the file', 'leaf expired-middle', 'middle'],
  ['a file with only the intermediate', 'leaf middle', 'middle'],
  ['a file with the intermediate that the server omits', 'leaf', 'middle'],
  ['a file with the root and the intermediate that the server omits', 'leaf', 'root middle'],
  ['a file with the upper of two intermediates', 'deep lower', 'middle'],
  ['a file with the certificate of the server', 'leaf', 'leaf'],
  ['a file with the certificate of a server that sends its chain', 'leaf middle', 'leaf'],
  ['a file with all that the server sends', 'leaf middle', 'leaf middle'],
  ['a file with a cross-signature', 'leaf middle', 'cross'],
  ['a file with a root of version 1', 'leaf middle', 'v1-root'],
  ['a file with an expired root before its renewal', 'leaf middle', 'expired-root root'],
  ['a file with an intermediate and its expired root', 'leaf middle', 'expired-root middle'],
  ['a file with two roots and their signatures of each other', 'leaf middle', 'cross back-cross root stranger'],
  ['a file with two roots of one name', 'leaf middle', 'namesake root'],
])('a check and curl both accept %s', async (_, sent, ca) => {
  expect(await ask(sent, made.pem(ca))).toEqual(ACCEPTED)
})

test.each([
  ['a self-signed certificate', 'own', 'root', 'is self-signed'],
  ['a missing intermediate', 'leaf', 'root', 'omits an intermediate'],
  ['another root', 'leaf middle', 'stranger', 'unknown authority'],
  ['another root, although the server sends its own', 'leaf middle root', 'stranger', 'unknown authority'],
  ['another root of the same name', 'leaf middle', 'namesake', 'unknown authority'],
  ['a file with another intermediate', 'leaf middle', 'lower', 'unknown authority'],
  ['a file with the certificate of another server', 'leaf middle', 'wildcard', 'unknown authority'],
  ['an expired certificate', 'expired-leaf middle', 'root', 'certificate expired on'],
  ['an expired certificate that is in the file', 'expired-leaf', 'expired-leaf', 'certificate expired on'],
  ['an expired intermediate', 'leaf expired-middle', 'root', 'a CA certificate in the chain has expired'],
  ['an expired intermediate in the file', 'leaf middle', 'expired-middle', 'a CA certificate in the chain has expired'],
  ['an expired root', 'leaf middle', 'expired-root', 'a CA certificate in the chain has expired'],
  ['an expired cross-signature that is needed', 'leaf middle old-cross', 'old-root', 'in the chain has expired'],
  ['a certificate that is not yet valid', 'early-leaf middle', 'root', 'is not valid before'],
  ['an intermediate that is not yet valid', 'leaf early-middle', 'root', 'is not valid before'],
  ['an intermediate that is not an authority', 'leaf plain-middle', 'root', 'certificate refused'],
  ['a chain that is longer than an intermediate allows', 'deep lower last-middle', 'root', 'path length'],
  ['a name that an intermediate does not allow', 'leaf bound-middle', 'root', 'certificate refused'],
  ['a certificate for clients', 'client middle', 'root', 'invalid purpose'],
])('a check and curl both refuse %s', async (_, sent, ca, reason) => {
  expect(await ask(sent, made.pem(ca))).toMatchObject(refused(reason))
})

const root = made.pem('root')
const rootAs = (...args: string[]) => execFileSync('openssl', ['x509', ...args], { input: root, encoding: 'utf8' })
const DAMAGED = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n'

test.each([
  ['other authorities', made.pem('stranger old-root root own')],
  ['comments', `# Ours, from Zürich\n${made.pem('stranger')}\nThe root\n========\n${root}\n# end`],
  ['CRLF', `# ours\n${made.pem('stranger root')}`.replaceAll('\n', '\r\n')],
  ['a byte order mark', `\ufeff${root}`],
  ['no final newline', root.trim()],
  ['blanks at the ends of lines', root.replaceAll('\n', ' \n')],
  ['all base64 in one line', root.replace(/(?<!-)\n(?!-)/g, '')],
  ['the text of "openssl x509 -text"', rootAs('-text')],
  ['a private key', `${made.identity('own').key}${root}`],
  ['the label X509 CERTIFICATE', root.replaceAll('CERTIFICATE', 'X509 CERTIFICATE')],
  ['the label TRUSTED CERTIFICATE', rootAs('-trustout')],
  ['a TRUSTED CERTIFICATE for servers', rootAs('-addtrust', 'serverAuth')],
])('a check and curl both accept a ca file with %s', async (_, ca) => {
  expect(await ask('leaf middle', ca)).toEqual(ACCEPTED)
})

test.each([
  ['-addreject', 'serverAuth'],
  ['-addtrust', 'emailProtection'],
])('a check and curl both refuse a TRUSTED CERTIFICATE made with %s %s', async (...args) => {
  expect(await ask('leaf middle', rootAs(...args))).toMatchObject(refused('certificate refused'))
  // The Date of a reply cannot excuse such a chain either.
  const port = await listen(
    createServer(made.identity('early-leaf middle'), (_, response) =>
      response.setHeader('date', new Date(Date.now() + 10 * 86_400_000).toUTCString()).end(),
    ),
  )
  const check = { type: 'https', port, host: HOST, verify: true } as const
  expect(await runProbe({ ...check, caFile: made.write(root) })).toMatchObject({ outcome: 'success' })
  expect(await runProbe({ ...check, caFile: made.write(rootAs(...args)) })).toMatchObject({ outcome: 'failure' })
})

test.each([
  ['nothing', '\n'],
  ['DER', new X509Certificate(root).raw],
  ['only a key', made.identity('own').key],
  ['only a damaged certificate', DAMAGED],
  ['half a certificate', root.slice(0, 200)],
  ['an indented certificate', root.replace(/^/gm, '  ')],
])('a check is inconclusive where curl refuses a ca file with %s', async (_, ca) => {
  expect(await ask('leaf middle', ca)).toMatchObject({
    curl: false,
    outcome: 'inconclusive',
    reason: expect.stringMatching(/^cannot use .*file-\d+ for TLS: /),
  })
})

test.each([
  ['leaf', 'WWW.Example.Test', true],
  ['leaf', `${HOST}.`, true],
  ['leaf', 'example.test', false],
  ['leaf', '127.0.0.1', false],
  ['wildcard', HOST, true],
  ['wildcard', 'example.test', false],
  ['wildcard', `a.${HOST}`, false],
  ['address', '127.0.0.1', true],
  ['common-name', HOST, true],
  ['common-address', '127.0.0.1', true],
  ['other-address', '127.0.0.1', false],
  ['hidden-address', '127.0.0.1', false],
])('a check and curl agree whether the certificate "%s" is valid for %s: %s', async (leaf, host, isValid) => {
  expect(await ask(`${leaf} middle`, root, host)).toMatchObject(isValid ? ACCEPTED : refused('certificate is for'))
})

test.each([
  ['a damaged certificate before the right one', 'leaf', `${DAMAGED}${root}`],
  ['a wildcard for part of a label', 'partial', root],
  ['a common name beside alternative names that are all addresses', 'address', root],
])('a check accepts %s, although curl does not', async (_, leaf, ca) => {
  expect(await ask(`${leaf} middle`, ca)).toEqual({ ...ACCEPTED, curl: false })
})

test('a check is inconclusive if two authorities sign each other and the file has neither root, although curl accepts it', async () => {
  expect(await ask('leaf middle', made.pem('cross back-cross'))).toMatchObject({
    curl: true,
    outcome: 'inconclusive',
    reason: expect.stringContaining('sign each other'),
  })
})
