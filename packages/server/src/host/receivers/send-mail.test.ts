import dns from 'node:dns'
import { once } from 'node:events'
import { createServer, type Server } from 'node:net'
import { createInterface } from 'node:readline'
import { realDisk } from '@windrose/system'
import { freePort } from '../../../../store/src/testing/free-port.ts'
import { AUTHORIZED, openApi } from '../../testing/control-api.ts'
import { CONFIG, openFixture } from '../../testing/server.ts'
import { chooseGreeting, sendMail } from './send-mail.ts'

jest.setTimeout(60_000)

const ENVELOPE = { from: 'windrose@example.org', to: 'oncall@example.net' }
const LONG = { connectMs: 50_000, greetingMs: 50_000, replyMs: 50_000, wholeMs: 50_000 }

let server: Server
afterEach(() => {
  server?.close()
  jest.restoreAllMocks()
})

/** A mail server that takes `delayMs` for each reply, and never gives the one to `silentAt`. */
async function listen({ delayMs = 0, silentAt }: { delayMs?: number; silentAt?: string } = {}) {
  const lines = []
  server = createServer((socket) => {
    const reply = (to, text) => to !== silentAt && setTimeout(() => socket.write(`${text}\r\n`), delayMs)
    let isData = false
    reply('greeting', '220 mock')
    createInterface(socket.on('error', () => undefined))
      .on('error', () => undefined)
      .on('line', (line) => {
        lines.push(line)
        if (isData && line !== '.') return
        isData = line === 'DATA'
        reply(line, isData ? '354 go on' : '250 ok')
      })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  return { url: `smtp://127.0.0.1:${server.address().port}`, lines }
}

function send(url, limits = {}) {
  const mail = { id: 'abc', subject: 'fra is down', text: '' }
  return sendMail({ url }, ENVELOPE, mail, { disk: realDisk, limits: { ...LONG, ...limits } })
}

test('a mail has its id, and the greeting has a real name', async () => {
  const { url, lines } = await listen()
  await send(url)
  expect(lines).toContain('Message-ID: <abc@example.org>')
  expect(lines[0]).toMatch(/^EHLO [\w-]+\.[\w.-]+$/)
})

test.each([
  ['ns1.example.com', 'example.org', '192.0.2.1', 'ns1.example.com'],
  ['ns1', 'example.org', '192.0.2.1', 'example.org'],
  ['localhost.localdomain', 'example.org', '192.0.2.1', 'example.org'],
  ['10.0.0.1', 'example.org', '192.0.2.1', 'example.org'],
  ['ns1', 'localhost', '192.0.2.1', '[192.0.2.1]'],
  ['ns1', 'localhost', '2001:db8::1', '[IPv6:2001:db8::1]'],
])('the machine %s with a sender at %s and the address %s greets as %s', (machine, domain, address, name) => {
  expect(chooseGreeting(machine, domain, address)).toBe(name)
})

test('a mail server gets its time for each step, however long they take together', async () => {
  const { url } = await listen({ delayMs: 1000 })
  await expect(send(url, { connectMs: 5000, greetingMs: 5000, replyMs: 5000 })).resolves.toBeUndefined()
})

test.each([
  ['greeting', { greetingMs: 500 }, /^no greeting within 0.5 s: .* use smtps:/],
  ['.', { replyMs: 500 }, /^no response within 0.5 s$/],
  ['.', { wholeMs: 3000 }, /has not accepted the mail within 3 s$/],
])('a mail server that is silent at "%s" is given up after %j', async (silentAt, limits, reason) => {
  const { url } = await listen({ silentAt })
  await expect(send(url, limits)).rejects.toThrow(reason)
})

test('a failed connection says that providers block mail ports, unless the name or this machine is the cause', async () => {
  const port = await freePort()
  const found = ['127.0.0.1', '127.0.0.2'].map((address) => ({ address, family: 4 }))
  jest.spyOn(dns, 'lookup').mockImplementation((name, _, done) => {
    if (name === 'mail.test') setImmediate(done, null, found)
  })
  await expect(send(`smtp://mail.test:${port}`)).rejects.toThrow(
    /ECONNREFUSED 127.0.0.1.*ECONNREFUSED 127.0.0.2.*providers block mail ports: .* 587 or 2525, or a webhook$/,
  )
  await expect(send(`smtp://127.0.0.1:${port}`)).rejects.toThrow(/ECONNREFUSED [\d.:]+$/)
  await expect(send('smtp://unanswered.test', { connectMs: 100 })).rejects.toThrow(/587: no response within 0.1 s$/)
})

test('a server stops without waiting for a silent mail server that it tests', async () => {
  const { url } = await listen({ silentAt: '.' })
  const fixture = await openFixture(`${CONFIG}notify: [${JSON.stringify({ format: 'email', url, ...ENVELOPE })}]\n`)
  const api = await openApi(fixture)
  const reply = api.call('POST', '/api/v1/notify/test', { ...AUTHORIZED, 'content-type': 'application/json' }, '{}')
  await once(server, 'connection')
  await fixture.lifecycle.stop()
  expect((await reply).json().receivers).toMatchObject([{ reason: expect.stringMatching(/^cancelled/) }])
  await api.close()
  await fixture.close()
})
