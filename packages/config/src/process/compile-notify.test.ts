import { dirname, join } from 'node:path'
import { rootCertificates } from 'node:tls'
import fc from 'fast-check'
import { readWritten } from '../testing/written-configuration.ts'
import { readAuthorities, readReceiverUrl, readRoutingKey } from './receiver-values.ts'

test('messages go to a URL, to the URL in a file, or to a command', async () => {
  const { configuration, problems } = await readWritten(`notify:
  - { url: "http://alertmanager.example.com:9093", format: alertmanager }
  - { url_file: /nowhere/slack, format: slack }
  - { command: /usr/local/bin/page }
`)
  expect(configuration?.notify).toEqual([
    { kind: 'url', format: 'alertmanager', url: 'http://alertmanager.example.com:9093' },
    { kind: 'url', format: 'slack', urlFile: '/nowhere/slack' },
    { kind: 'command', command: '/usr/local/bin/page' },
  ])
  expect(problems).toContainEqual(expect.objectContaining({ severity: 'warning', hint: 'the server needs this file' }))
})

test('a command is found beside the configuration, and one that cannot be run is a warning', async () => {
  const { configuration, problems } = await readWritten('notify: [{ command: ./page --urgent }, { command: /bin/sh }]')
  const command = join(dirname(configuration!.file), 'page --urgent')
  expect(configuration!.notify).toEqual([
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

test.each([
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
  ['routing key', readRoutingKey, '0123456789abcdef'.repeat(2)],
  ['certificate', readAuthorities, rootCertificates[0]],
])('a %s is read despite white space, and a damaged one is never quoted', (_, read, valid) => {
  const space = fc.string({ unit: fc.constantFrom(' ', '\t', '\r\n', '\n') })
  expect(read(valid)).toHaveProperty('value')
  fc.assert(
    fc.property(space, fc.nat(valid.length), fc.string({ unit: 'binary' }), (around, at, noise) => {
      expect(read(`${around}${valid.replaceAll('\n', `\n${around}`)}${around}`)).toEqual(read(valid))
      const damaged = read(valid.slice(0, at) + noise + valid.slice(at + 1))
      expect(damaged).toEqual(read(damaged.value ?? ''))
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
