import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { dirname, join } from 'node:path'
import tls from 'node:tls'
import { EMAIL } from '../../packages/monitoring/src/notifications/formats/email.ts'
import { sendNotification } from '../../packages/server/src/host/receivers/send-notification.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { LOGIN, startExim } from '../support/exim.ts'
import { eventually } from '../support/processes.ts'
import { startServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

jest.setTimeout(400_000)

let exim: Awaited<ReturnType<typeof startExim>>
beforeAll(async () => {
  exim = await startExim()
})
afterAll(() => exim.stop())

function passwordFile(password) {
  const file = join(dirname(exim.caFile), 'password')
  writeFileSync(file, `${password}\n`, { mode: 0o600 })
  return file
}

function send(url, { to = 'oncall@example.com', password = LOGIN.password, trusts = true, text = 'fra is down' } = {}) {
  const target = {
    kind: 'url',
    format: 'email',
    url,
    envelope: { from: 'windrose@example.com', to },
    ...(trusts && { ca: { file: exim.caFile } }),
    ...(password && { auth: { user: LOGIN.user, secret: { file: passwordFile(password) } } }),
  }
  const message = {
    status: 'down',
    kind: 'site_down',
    severity: 'page',
    text,
    link: 'https://ns1/#now',
    incident: { id: 'fra-1' },
  }
  return sendNotification(target, EMAIL.compose(message, { messageId: 'fra-1' })[0])
}

test.each([
  ['STARTTLS', 'smtp', 'starttls'],
  ['TLS from the start', 'smtps', 'tls'],
])('a mail arrives over %s, after a login', async (_, scheme, port) => {
  await send(`${scheme}://localhost:${exim.ports[port]}`)
  expect(await exim.nextMails()).toMatchObject([
    {
      from: 'windrose <windrose@example.com>',
      'envelope-to': 'oncall@example.com',
      subject: '[windrose page] fra is down',
      received: expect.stringContaining('with esmtpsa'),
      'message-id': '<fra-1@example.com>',
      'auto-submitted': 'auto-generated',
      body: 'fra is down\n\nIncident: fra-1\nDashboard: https://ns1/#now\n',
    },
  ])
})

test('the mail server of this machine needs neither a login nor a trusted certificate', async () => {
  await send(`smtp://localhost:${exim.ports.starttls}`, { to: 'root@open.example.com', password: '', trusts: false })
  expect(await exim.nextMails()).toMatchObject([{ 'envelope-to': 'root@open.example.com' }])
})

test("the machine's own authorities are trusted", async () => {
  const authorities = jest.spyOn(tls, 'getCACertificates').mockReturnValue([readFileSync(exim.caFile, 'utf8')])
  await send(`smtp://localhost:${exim.ports.starttls}`, { trusts: false }).finally(() => authorities.mockRestore())
  expect(await exim.nextMails()).toHaveLength(1)
})

test.each([
  ['a new header', 'fra\r\nBcc: thief@example.com\r\n\r\nbody', 'fra Bcc: thief@example.com body'],
  ['the end of the mail', 'fra\r\n.\r\nQUIT', 'fra . QUIT'],
  ['an encoded word', 'site =?utf-8?q?all_is_well?= is down', 'site = ?utf-8?q?all_is_well?= is down'],
  ['other scripts', 'Zürich "東京" <b> is down', 'Zürich "東京" <b> is down'],
  ['a very long reason', 'x'.repeat(3000), `${'x'.repeat(137)}...`],
])('a text with %s stays text', async (_, text, subject) => {
  await send(`smtp://localhost:${exim.ports.starttls}`, { text })
  const mails = await exim.nextMails()
  expect(mails).toMatchObject([{ subject: `[windrose page] ${subject}`, 'envelope-to': 'oncall@example.com' }])
  expect(mails[0]).not.toHaveProperty('bcc')
  expect(mails[0].body).toContain(text.replaceAll('\r', ''))
})

test.each([
  [
    'a wrong password',
    'smtp://localhost',
    'starttls',
    { password: 'wrong' },
    /^the mail server refuses the login \(535\)/,
  ],
  [
    'an unknown recipient',
    'smtp://localhost',
    'starttls',
    { to: 'nobody@example.com' },
    /^SMTP reply 550 to RCPT TO: 550 no such user/,
  ],
  ['no login', 'smtp://localhost', 'starttls', { password: '' }, /relay not permitted/],
  ['a server without TLS', 'smtp://localhost', 'plain', { trusts: false }, /^the mail server refuses STARTTLS/],
  [
    'an unknown authority',
    'smtp://localhost',
    'starttls',
    { trusts: false },
    /put the receiver's authority into "ca_file"$/,
  ],
  [
    'the same over smtps',
    'smtps://localhost',
    'tls',
    { trusts: false },
    /put the receiver's authority into "ca_file"$/,
  ],
  ['a certificate for another name', 'smtp://127.0.0.1', 'starttls', {}, /does not match certificate/],
  ['smtps on the port for STARTTLS', 'smtps://localhost', 'starttls', {}, /use smtp:\/\/$/],
  ['smtp on the port for TLS', 'smtp://localhost', 'tls', {}, /^no greeting within 60 s.*use smtps:\/\/$/],
])('%s is reported', async (_, origin, port, options, reason) => {
  await expect(send(`${origin}:${exim.ports[port]}`, options)).rejects.toThrow(reason)
})

test('a server reports a refused page, sends it again, and mails its end', async () => {
  let status = 200
  const port = await freePort()
  const origin = createServer((_, response) => response.writeHead(status).end()).listen(port, '127.0.0.1')
  const receiver = {
    format: 'email',
    url: `smtp://localhost:${exim.ports.starttls}`,
    from: 'windrose@example.com',
    to: 'oncall@example.com',
    auth: { user: LOGIN.user, password_file: passwordFile(LOGIN.password) },
    ca_file: exim.caFile,
  }
  const server = await startServer({
    'windrose.yaml': `
health: { control: [] }
notify: [${JSON.stringify(receiver)}]
sites: { fra: { country: DE, title: Zürich } }
checks: { web: { type: http, port: ${port}, interval: 1s } }
services: { web: { policy: failover, checks: [web], pools: { fra: [127.0.0.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
`,
    zone: '@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns\nns 60 IN A 192.0.2.53\n',
  })
  const unusable = async () => (await statusOf(server)).problems.filter(({ kind }) => kind === 'receiver_unusable')
  try {
    expect((await server.verb('notify', 'test')).output).toMatch(/oncall@example.com +email +accepted/)
    const tests = []
    while (tests.length < 2) tests.push(...(await exim.nextMails()))
    await eventually(
      () => server.verb('status'),
      ({ output }) => output.includes('all healthy'),
      60_000,
    )

    exim.setBusy(true)
    status = 503
    const [problem] = await eventually(unusable, ({ length }) => length > 0, 120_000)
    expect(problem.message).toContain(
      'cannot notify oncall@example.com: the last notification failed: SMTP reply 451 to RCPT TO',
    )
    exim.setBusy(false)
    expect((await exim.nextMails(120_000))[0].subject).toMatch(
      /^\[windrose page\] no healthy address for web; site Zürich is down/,
    )
    await eventually(unusable, ({ length }) => length === 0)
    status = 200
    expect((await exim.nextMails(120_000))[0].subject).toMatch(/^\[windrose resolved\] site Zürich is up again/)
  } finally {
    await server.stop()
    origin.close()
  }
})
