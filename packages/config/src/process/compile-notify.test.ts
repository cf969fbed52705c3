import { dirname, join } from 'node:path'
import { rootCertificates } from 'node:tls'
import fc from 'fast-check'
import { readWritten } from '../testing/written-configuration.ts'
import {
  readMailServer,
  readReceiverAuthorities,
  readReceiverUrl,
  readRoutingKey,
  readUrlFile,
} from './receiver-values.ts'

test('messages go to a URL, to the URL in a file, or to a command', async () => {
  const { configuration, problems } = await readWritten(`notify:
  - { url: "http://alertmanager.example.com:9093", format: alertmanager }
  - { url_file: /nowhere/slack, format: slack }
  - { command: /usr/local/bin/page }
`)
  expect(configuration?.notify).toMatchObject([
    { kind: 'url', format: 'alertmanager', url: 'http://alertmanager.example.com:9093' },
    { kind: 'url', format: 'slack', urlFile: '/nowhere/slack' },
    { kind: 'command', command: '/usr/local/bin/page' },
  ])
  expect(problems).toContainEqual(expect.objectContaining({ severity: 'warning', hint: 'the server needs this file' }))
})

test('a command is found beside the configuration, and one that cannot be run is a warning', async () => {
  const { configuration, problems } = await readWritten('notify: [{ command: ./page --urgent }, { command: /bin/sh }]')
  const command = join(dirname(configuration!.file), 'page --urgent')
  expect(configuration!.notify).toMatchObject([
    { kind: 'command', command },
    { kind: 'command', command: '/bin/sh' },
  ])
  expect(problems.filter(({ message }) => message.includes('cannot run'))).toMatchObject([
    { severity: 'warning', message: `notify[0].command: cannot run ${command}: no such file` },
  ])
})

const withLabels = (labels: string) => `{ url: "http://a.example", format: alertmanager, labels: { ${labels} } }`

test('an Alertmanager may get labels of the user', async () => {
  const { configuration } = await readWritten(`notify: [${withLabels('team: dns')}]`)
  expect(configuration?.notify).toMatchObject([{ labels: { team: 'dns' } }])
})

const mail = (keys: object) =>
  JSON.stringify({ format: 'email', url: 'smtp://mail.example', from: 'a@example.com', to: 'root@localhost', ...keys })

test.each(['smtp://mail.example', 'smtps://[2001:db8::25]:2465/'])('email goes through %s', async (url) => {
  const { configuration } = await readWritten(`notify: [${mail({ url })}]`)
  expect(configuration?.notify).toMatchObject([
    { kind: 'url', format: 'email', url, envelope: { from: 'a@example.com', to: 'root@localhost' } },
  ])
})

test.each([
  [mail({ to: undefined }), 'set "from" and "to"'],
  [mail({ from: undefined }), 'set "from" and "to"'],
  [mail({ url: undefined }), 'expected either'],
  ...[
    ['a@example.com'],
    'a@example.com, b@example.com',
    'Ann <a@example.com>',
    'a@example.com\nBcc: b',
    'ä@example.com',
  ].map((to) => [mail({ to }), 'expected one address']),
  [mail({ to: `${'a'.repeat(250)}@example.com` }), 'at most 254'],
  ...['https://mail.example', 'mail.example:587', 'smtp://', 'smtp://a:0', 'smtp://a/b', 'smtp://a?pool=true'].map(
    (url) => [mail({ url }), 'invalid mail server'],
  ),
  [mail({ url: 'smtp://me:secret@mail.example' }), 'move it to "auth"'],
  [mail({ url: undefined, url_file: 'url' }), 'remove "url_file"'],
  [mail({ headers: { a: 'b' } }), '"headers" is for HTTP'],
  [mail({ auth: { token_file: 'token' } }), 'takes no token'],
  ['{ url: "smtp://mail.example" }', '"format: email"'],
  ['{ url: "http://a.example", to: a@example.com }', '"to" is for email'],
  ['{ command: page, from: a@example.com }', '"from" is for email'],
  ['{ format: slack }', 'expected either "url", "url_file" or "command"'],
  ['{ url: "http://a.example", command: /bin/true }', 'expected either "url", "url_file" or "command"'],
  ['{ command: /bin/true, format: slack }', '"format" is for URLs: a command gets JSON'],
  ['{ url: "http://a.example", labels: { team: dns } }', '"labels" is for Alertmanager'],
  [withLabels('site: fra'), 'windrose sets the label "site" itself'],
  [withLabels('on-call: dns'), 'invalid label name'],
  [withLabels(Array.from({ length: 33 }, (_, i) => `l${i}: x`).join(', ')), '33 labels: expected at most 32'],
  ['{ url: alertmanager.example.com }', 'invalid URL: expected http'],
  ['{ format: pagerduty }', 'add "routing_key_file"'],
  ['{ url: "http://a.example", routing_key_file: key }', 'is for PagerDuty'],
  ['{ url: "http://a.example", ca_file: ca }', 'is for https://'],
  ['{ command: page, ca_file: ca }', 'is for https://'],
  ['{ command: page, problems: page }', 'ticket'],
  ['{ command: page, failovers: off }', 'ticket'],
  ['{ command: page, page_after: 15 }', 'expected a duration'],
  ['{ command: page, page_after: 6m }', 'at most 5m'],
  ['{ format: heartbeat }', 'expected either'],
  ['{ command: page, format: heartbeat }', '"format" is for URLs'],
  ...['services: [web]', 'team: shop', 'problems: ticket', 'failovers: page', 'page_after: 15s'].map((key) => [
    `{ url: "http://a.example", format: heartbeat, ${key} }`,
    'a heartbeat gets no notifications',
  ]),
  ['{ command: page, services: [] }', 'at least one service'],
  [`{ command: page, services: [${'a,'.repeat(101)}] }`, 'at most 100'],
  [`{ command: page, services: [${'a'.repeat(256)}] }`, 'at most 255'],
])('%s is refused', async (entry, message) => {
  const { problems } = await readWritten(`notify: [${entry}]`)
  expect(problems.filter(({ severity }) => severity === 'error')).toMatchObject([
    { message: expect.stringContaining(message) },
  ])
})

test('PagerDuty needs no URL, and an invalid key or a pattern that matches no service is a warning', async () => {
  const { configuration, problems } = await readWritten(
    'notify: [{ format: pagerduty, routing_key_file: windrose.yaml, services: ["shop-*"] }]',
  )
  expect(configuration?.notify).toMatchObject([
    { url: 'https://events.pagerduty.com/v2/enqueue', services: ['shop-*'] },
  ])
  for (const text of ['invalid routing key', '"shop-*" matches no service'])
    expect(problems).toContainEqual(
      expect.objectContaining({ severity: 'warning', message: expect.stringContaining(text) }),
    )
})

test.each([
  ['URL', readReceiverUrl, 'https://hooks.example.com/secret?sig=a%2Fb'],
  ['file with a URL', readUrlFile, 'https://hooks.example.com/secret?sig=a%2Fb'],
  ['mail server', readMailServer, 'smtps://mail.example.com:465'],
  ['routing key', readRoutingKey, '0123456789abcdef'.repeat(2)],
  ['certificate', readReceiverAuthorities, rootCertificates[0]],
])('a %s is read despite white space, and a damaged one is never quoted', async (_, read, valid) => {
  const space = fc.string({ unit: fc.constantFrom(' ', '\t', '\r\n', '\n') })
  expect(read(valid)).toHaveProperty('value')
  await fc.assert(
    fc.property(space, fc.nat(valid.length), fc.string({ unit: 'binary' }), (around, at, noise) => {
      expect(read(`${around}${valid.replaceAll('\n', `\n${around}`)}${around}`)).toEqual(read(valid))
      const damaged = read(valid.slice(0, at) + noise + valid.slice(at + 1))
      // Apart from its line, a problem is the same for all texts.
      const problem = damaged.problem?.replace(/line \d+/, 'line 1')
      if (problem === undefined) expect(damaged).toEqual(read(damaged.value))
      else expect([read('').problem, read('a b').problem]).toContain(problem)
    }),
  )
})

test('a receiver of a team that does not exist is a warning, because a revision may bring the team', async () => {
  const { configuration, problems } = await readWritten('notify: [{ command: page, team: shop }]')
  expect(configuration?.notify).toMatchObject([{ team: 'shop' }])
  expect(problems).toContainEqual(
    expect.objectContaining({ severity: 'warning', message: 'notify[0].team: there is no team "shop"' }),
  )
})

test.each([
  ['VALUE\nVALUE\n', 2],
  ['\r\nVALUE\r\n\r\nVALUE', 4],
  ['VALUE\rVALUE', 2],
  ['VALUE # the old one', 1],
  ['\nVALUE\u00a0x', 2],
])('the file %j is refused with line %d', (text, line) => {
  const problem = expect.stringContaining(`white space in line ${line};`)
  expect(readUrlFile(text.replaceAll('VALUE', 'https://hooks.example.com/secret'))).toEqual({ problem })
  expect(readRoutingKey(text.replaceAll('VALUE', 'a'.repeat(32)))).toEqual({ problem })
})

test('white space in a URL or in its file does not keep a server from starting', async () => {
  const { configuration, problems } = await readWritten(
    'notify: [{ url_file: windrose.yaml }, { url: "http://a.example/on call" }]',
  )
  expect(configuration?.notify).toHaveLength(2)
  expect(problems.filter(({ message }) => message.includes('white space'))).toMatchObject([{ severity: 'warning' }])
})

test('a receiver chooses whether it gets tickets, and whether a failover is one', async () => {
  const { configuration } = await readWritten(`notify:
  - { command: page, problems: ticket, failovers: ticket }
  - { url: "http://a.example", problems: off, failovers: page }
  - { command: page }
`)
  expect(configuration?.notify.map(({ problems, failovers }) => [problems, failovers])).toEqual([
    ['ticket', 'ticket'],
    ['off', 'page'],
    ['off', undefined],
  ])
})

const hook = (format: string, more = '') => `{ url: "http://a.example", format: ${format}${more} }`
const pagerDuty = (more = '') => `{ format: pagerduty, routing_key_file: key${more} }`
const COMMAND = '{ command: page }'

test.each([
  ...[mail({}), hook('slack'), hook('teams'), pagerDuty()].map((receiver) => [receiver, 15_000]),
  ...[COMMAND, hook('json'), '{ url: "http://a.example" }', hook('alertmanager')].map((receiver) => [receiver, 0]),
  ['{ command: page, page_after: 1m }', 60_000],
  [hook('slack', ', page_after: 0s'), 0],
])('the only receiver %s gets tickets, and its pages wait for %i ms', async (receiver, pageAfterMs) => {
  const { configuration } = await readWritten(`notify: [${receiver}]`)
  expect(configuration?.notify).toMatchObject([{ problems: 'ticket', pageAfterMs }])
})

test.each([
  ['off off ticket', [pagerDuty(), COMMAND, hook('slack')]],
  ['ticket ticket', [pagerDuty(), COMMAND]],
  ['ticket off', [pagerDuty(), hook('slack', ', problems: off')]],
  ['ticket', [pagerDuty(), hook('heartbeat')]],
  ['ticket ticket', [pagerDuty(', problems: ticket'), hook('slack')]],
  ['ticket ticket', [pagerDuty(), hook('slack', ', team: shop')]],
  ['ticket ticket', [pagerDuty(), hook('slack', ', services: [web]')]],
  ['ticket ticket', [pagerDuty(', team: mail'), hook('slack', ', team: shop')]],
  ['ticket ticket', [pagerDuty(', services: [web, db]'), hook('slack', ', services: [web]')]],
  ['off ticket', [pagerDuty(', services: [web]'), hook('slack', ', services: [web, db]')]],
  ['off ticket', [pagerDuty(', team: shop'), hook('slack', ', team: shop')]],
  ['off ticket', [pagerDuty(', team: shop'), hook('slack')]],
])('PagerDuty and commands get the tickets that no other receiver gets: %s for %j', async (expected, receivers) => {
  const { configuration } = await readWritten(`notify: [${receivers.join(', ')}]`)
  expect(configuration?.notify.map(({ problems }) => problems).join(' ')).toBe(expected)
})

test('a heartbeat is not among the receivers of notifications, and is a warning without one of them', async () => {
  const heartbeat = '{ url: "http://a.example", format: heartbeat }'
  const warning = expect.objectContaining({
    severity: 'warning',
    message: expect.stringContaining('no heartbeat is sent'),
  })
  const { configuration, problems } = await readWritten(`notify: [${heartbeat}, { command: page }]`)
  expect(configuration).toMatchObject({ notify: [{ command: 'page' }], heartbeats: [{ url: 'http://a.example' }] })
  expect(problems).not.toContainEqual(warning)
  expect((await readWritten(`notify: [${heartbeat}]`)).problems).toContainEqual(warning)
})

test('lines of comments below a URL are skipped', () => {
  expect(readUrlFile('https://hooks.example.com/x\r\n# rotated in May\n')).toEqual({
    value: 'https://hooks.example.com/x',
  })
})
