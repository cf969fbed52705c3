import { dirname, join } from 'node:path'
import { readWritten } from '../testing/written-configuration.ts'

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
])('%s is refused', async (entry, message) => {
  const { problems } = await readWritten(`notify: [${entry}]`)
  expect(problems.filter(({ severity }) => severity === 'error')).toMatchObject([
    { message: expect.stringContaining(message) },
  ])
})
