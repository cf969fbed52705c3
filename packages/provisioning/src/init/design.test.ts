import { CommandFailure } from '@windrose/terminal'
import fc from 'fast-check'
import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { parentRecords } from '../folder/parent-records.ts'
import { askQuestions } from './ask-questions.ts'
import { design, refuseLostRecords } from './design.ts'
import { formatOwnFile, formatSingleFile } from './format-configuration.ts'

const BASE = { zone: 'gslb.example.com', site: ['fra=192.0.2.10', 'iad=198.51.100.10'], check: 'tcp:443' }
const siteOf = (text: string) => design({ ...BASE, site: [text] }).sites[0]
const serversOf = (text: string) =>
  design({ ...BASE, servers: [text] }).servers.map(
    ({ name, vantage, addresses }) => `${vantage}/${name} ${addresses.length}`,
  )

test.each([
  ['fra=192.0.2.10', 'fra is in Frankfurt am Main, DE, from the airport code FRA'],
  ['AMS-2=192.0.2.10', 'ams-2 is in Amsterdam, NL, from the airport code AMS'],
  ['new-york=192.0.2.10', 'new-york is in New York, US, from the name of the city'],
  ['dc1@São Paulo=192.0.2.10', 'dc1 is in Sao Paulo, BR, from the name of the city'],
  ['dc1@-33.9,151.2=192.0.2.10', 'dc1 is in AU, from its coordinates'],
  ['dc1=81.2.69.1', /^dc1 is in GB near \[5\d.*from the address 81.2.69.1/],
  ['sin=81.2.69.1', /airport code SIN, but the geo database has 81.2.69.1 in GB/],
])('init places the site %s and explains how', (text, assumption) => {
  expect(siteOf(text).assumption).toMatch(assumption)
})

test('a site that is given twice has all addresses, and two sites in one city keep their names as titles', () => {
  const { sites } = design({ ...BASE, site: ['fra1=192.0.2.1', 'fra2=192.0.2.2', 'fra1=2001:DB8::1, 192.0.2.1'] })
  expect(sites).toMatchObject([
    { name: 'fra1', addresses: ['192.0.2.1', '2001:db8::1'], title: undefined },
    { name: 'fra2', title: undefined },
  ])
})

test.each([
  ['iad=203.0.113.1,fra=203.0.113.2', ['iad/ns1 1', 'fra/ns2 1']],
  ['198.51.100.53 192.0.2.53', ['iad/ns1 1', 'fra/ns2 1']],
  ['a=203.0.113.1,b@sin=203.0.113.2', ['fra/a 1', 'sin/b 1']],
  ['fra=192.0.2.53,fra=2001:db8::53,fra=192.0.2.54', ['fra/ns1 2', 'fra/ns2 1']],
])('init names and places the servers %s', (text, servers) => {
  expect(serversOf(text)).toEqual(servers)
})

test('init reports where it has guessed that a server stands, and puts stores at different sites', () => {
  const { assumptions, stores } = design({ ...BASE, servers: ['fra=192.0.2.53,fra=192.0.2.54,198.51.100.53'] })
  expect(assumptions).toContain('ns3 stands at site iad; if not, write ns3@PLACE=198.51.100.53')
  expect(stores.map(({ name }) => name)).toEqual(['ns1', 'ns3'])
})

test('the parent gets an NS record for each server and glue for each address', () => {
  expect(
    parentRecords(design({ ...BASE, zone: 'Bücher.example.', servers: ['fra=192.0.2.53 fra=2001:db8::53'] })),
  ).toEqual([
    'xn--bcher-kva.example. 300 IN NS ns1.xn--bcher-kva.example.',
    'ns1.xn--bcher-kva.example. 300 IN A 192.0.2.53',
    'ns1.xn--bcher-kva.example. 300 IN AAAA 2001:db8::53',
  ])
})

const many = (count: number, make: (i: number) => string) => Array.from({ length: count }, (_, i) => make(i + 1))

test.each([
  [{ zone: 'com' }, 'invalid zone'],
  [{ zone: '../x.example' }, 'invalid zone'],
  [{ zone: 'https://example.com' }, 'invalid zone'],
  [{ zone: '192.0.2.1' }, 'invalid zone'],
  [{ zone: `${'a.'.repeat(94)}example` }, 'at most 189 characters'],
  [{ site: ['fra'] }, 'expected NAME=ADDRESS'],
  [{ site: ['fra=,'] }, 'expected an IP address after'],
  [{ site: ['fra=192.0.2.10:443'] }, 'the port belongs to --check'],
  [{ site: ['f/a=192.0.2.10'] }, 'invalid site name'],
  [{ site: ['dc1=192.0.2.10'] }, 'cannot tell where site dc1 is'],
  [{ site: ['dc1@Nowhereville=192.0.2.10'] }, 'invalid place'],
  [{ site: ['dc1@91,0=192.0.2.10'] }, 'invalid place'],
  [{ site: many(101, (i) => `fra${i}=192.0.2.${i}`) }, 'more than 100 sites'],
  [{ check: 'tcp:65536' }, 'invalid check'],
  [{ check: 'ftp://example.com' }, 'invalid check'],
  [{ check: 'https://me:secret@example.com/' }, /^the URL of the check has a login(?!.*secret)/],
  [{ servers: ['fra=ns1.example.com'] }, 'invalid server'],
  [{ servers: ['0.0.0.0'] }, 'invalid server'],
  [{ servers: ['192.0.2.53:0'] }, 'invalid server'],
  [{ servers: ['192.0.2.53:53,192.0.2.53:54'] }, 'two servers have the address'],
  [{ servers: ['a=192.0.2.53,a=192.0.2.54'] }, 'two servers have the name a'],
  [{ servers: ['operator=192.0.2.53'] }, 'reserved'],
  [{ servers: ['gslb=192.0.2.53'] }, 'reserved'],
  [{ servers: ['127.0.0.2,192.0.2.53'] }, 'loopback addresses, which the others cannot reach'],
  [{ servers: many(14, (i) => `192.0.2.${i}`) }, 'more than 13 servers'],
  [{ notify: 'slack=https://example.com' }, '--notify needs --servers'],
  [{ servers: ['192.0.2.53'], notify: 'https://example.com/secret' }, /^invalid receiver(?!.*secret)/],
  [{ servers: ['192.0.2.53'], notify: 'slack=http://[' }, 'invalid receiver'],
  [{ servers: ['192.0.2.53'], notify: `json=http://a/${'a'.repeat(1000)}` }, 'at most 1000'],
  [{ servers: ['192.0.2.53'], notify: 'email=me' }, 'invalid email address'],
  [{ servers: ['192.0.2.53'], notify: 'email=me@example.net' }, 'add --smtp'],
  [{ servers: ['192.0.2.53'], notify: 'email=me@example.net', smtp: 'mail.example.net' }, 'invalid mail server'],
  [
    { servers: ['192.0.2.53'], notify: 'email=me@example.net', smtp: 'smtp://me:secret@mail' },
    /has a password(?!.*secret)/,
  ],
  [{ servers: ['192.0.2.53'], notify: 'slack=https://example.com', smtp: 'smtp://mail' }, '--smtp needs'],
  [{ smtp: 'smtp://mail' }, '--smtp needs'],
  [{ mailFrom: 'me@example.net' }, '--mail-from needs'],
  [{ servers: ['192.0.2.53'], notify: 'slack=https://example.com', mailFrom: 'me@example.net' }, '--mail-from needs'],
  [{ servers: ['192.0.2.53'], notify: 'email=me@example.net', smtp: 'smtp://mail', mailFrom: 'me' }, 'invalid sender'],
  [{ zoneFile: '/no/such.zone' }, 'cannot use the zone file /no/such.zone'],
  [{ agent: ['sin'] }, '--agent needs --servers'],
  [{ servers: ['192.0.2.53'], agent: many(101, (i) => `a${i}`) }, 'more than 100 agents'],
])('init refuses wrong answer %#', (answers, message) => {
  expect(() => design({ ...BASE, ...answers })).toThrow(message)
})

test('any text is refused with a message, or gives names that are safe in paths and files', async () => {
  const piece = fc.oneof(
    fc.constantFrom(...'fra json= email= smtp:// = @ , . / : 192.0.2.1 ::1 tcp:1 http://a " \n'.split(' ')),
    fc.string(),
  )
  const text = fc.array(piece, { maxLength: 6 }).map((pieces) => pieces.join(''))
  await fc.assert(
    fc.property(fc.constantFrom('zone', 'site', 'check', 'servers', 'agent', 'notify', 'smtp'), text, (key, value) => {
      try {
        const answer = ['zone', 'check', 'notify', 'smtp'].includes(key) ? value : [value]
        const { zone, sites, servers, agents } = design({
          ...BASE,
          servers: ['192.0.2.53'],
          ...(key === 'smtp' && { notify: 'email=a@b' }),
          [key]: answer,
        })
        const names = [
          zone,
          ...sites.map(({ name }) => name),
          ...servers.flatMap((server) => [server.name, server.vantage]),
          ...agents,
        ]
        return names.every((name) => /^[a-z\d][a-z\d.-]*$/.test(name))
      } catch (error) {
        return error instanceof CommandFailure
      }
    }),
    { numRuns: 200 },
  )
})

test('a wrong answer to a question is explained, and the question is asked again', async () => {
  const typed = ['com', 'gslb.example.com', '', 'dc=192.0.2.1', 'fra=192.0.2.1', '', 'ping', '', 'tcp:443', 'x']
  typed.push('fra=192.0.2.53', 'me', 'email=me@example.net', 'mail', 'smtp://mail', 's/n', 'sin')
  const shown = []
  const answers = await askQuestions({}, { ask: async () => typed.shift(), show: (text) => shown.push(text) })
  expect(answers).toEqual({
    zone: 'gslb.example.com',
    site: ['fra=192.0.2.1'],
    check: 'tcp:443',
    servers: ['fra=192.0.2.53'],
    notify: 'email=me@example.net',
    smtp: 'smtp://mail',
    agent: ['sin'],
  })
  expect(shown.map((text) => text.split(' ', 2).join(' '))).toEqual([
    'invalid zone',
    'Name each',
    'invalid site',
    'cannot tell',
    'invalid check',
    'invalid check',
    'invalid server',
    'invalid receiver',
    'invalid mail',
    'With three',
    'invalid agent',
  ])
})

test('the dialogue asks for the zone file of a whole domain', async () => {
  const asked = []
  const ask = async (question) => asked.push(question) && ''
  const answers = await askQuestions(
    { ...BASE, zone: 'example.co.uk', servers: ['192.0.2.53'] },
    { ask, show: () => {} },
  )
  expect(asked.at(-1)).toMatch(/^Zone file with the present records of example.co.uk/)
  expect(answers.newZone).toBe(true)
})

test.each([
  ['https://gslb.example.com/', "{ www: web, '@': web }"],
  ['https://Shop.gslb.example.com./', '{ www: web, shop: web }'],
  ['https://www.gslb.example.com/', '{ www: web }'],
  ['https://othergslb.example.com/', '{ www: web }'],
  ['https://ns1.gslb.example.com/', '{ www: web }'],
  ['https://a*b.gslb.example.com/', '{ www: web }'],
])('with the check %s, init steers %s', (check, steer) => {
  expect(formatSingleFile(design({ ...BASE, check }))).toContain(`steer: ${steer}\n`)
})

test.each([
  [{ zone: 'example.com' }, true],
  [{ zone: 'example.co.uk' }, true],
  [{ zone: 'example.com', newZone: true }, false],
  [{ zone: 'example.com', servers: ['127.0.0.1:5301'] }, false],
  [{ zone: 'example.com', servers: [] }, true],
  [{ zone: 'gslb.example.com' }, false],
  [{ zone: 'gslb.example' }, false],
])('without a zone file, init refuses %j: %s', (flags, isRefused) => {
  const answers = { ...BASE, servers: ['192.0.2.53'], ...flags }
  const refuse = () => refuseLostRecords(design(answers), answers)
  if (isRefused) expect(refuse).toThrow(/its mail.*--zone-file.*--new-zone/)
  else expect(refuse).not.toThrow()
})

test('a whole domain gets a warning of its DS record', () => {
  expect(design({ ...BASE, zone: 'example.com', servers: ['192.0.2.53'] }).warnings.join()).toMatch(/DS record/)
  expect(design({ ...BASE, servers: ['192.0.2.53'] }).warnings).toEqual([])
})

test.each(['fra=192.0.2.53', 'fra=192.0.2.53,iad=198.51.100.53/10.0.0.5', 'fra=192.0.2.53:5300'])(
  'for the servers %s, init leaves the checks of the delegation and the name servers to their defaults',
  (text) => {
    const designed = design({ ...BASE, servers: [text] })
    expect(formatOwnFile(designed, designed.servers[0])).not.toMatch(/^server:|check_/m)
  },
)

test.each([
  [
    'smtps://box@example.org@mail.example.org',
    { url: 'smtps://mail.example.org', from: 'box@example.org', auth: { user: 'box@example.org' } },
  ],
  [
    'smtp://apikey@mail.example.org:2525',
    { url: 'smtp://mail.example.org:2525', from: 'me@example.net', auth: { user: 'apikey' } },
  ],
  ['smtp://localhost:25', { url: 'smtp://localhost:25', to: 'me@example.net' }],
])('init reads the mail server %s', (smtp, entry) => {
  expect(
    design({ ...BASE, servers: ['192.0.2.53'], notify: 'email=me@example.net', smtp }).receiver.entry,
  ).toMatchObject(entry)
})

test('init names the sender that it assumes, and takes another', () => {
  const mail = { servers: ['192.0.2.53'], notify: 'email=me@example.net', smtp: 'smtp://a1@logins.example@mail' }
  expect(design({ ...BASE, ...mail }).assumptions.join()).toMatch(/send from a1@logins.example; .*--mail-from/)
  const { receiver, assumptions } = design({ ...BASE, ...mail, mailFrom: 'dns@example.net' })
  expect(receiver.entry).toMatchObject({ from: 'dns@example.net', auth: { user: 'a1@logins.example' } })
  expect(assumptions.join()).not.toContain('--mail-from')
})

test.each([
  [['fra1=192.0.2.1', 'fra2=192.0.2.2', 'iad=192.0.2.3'], 'policy: { nearest: { tolerance: 50km } }'],
  [['one@50.04,8.56=192.0.2.1', 'two@50.11,8.74=192.0.2.2'], 'policy: { nearest: { tolerance: 50km } }'],
  [['fra=192.0.2.1', 'ams=192.0.2.2'], 'policy: nearest\n'],
])('init writes a tolerance only for sites in one city: %s', (site, policy) => {
  expect(formatSingleFile(design({ ...BASE, site }))).toContain(policy)
})

test.each([
  ['https://www.example.com/healthz', { keepConnectionMs: 600_000 }],
  ['tcp:443', {}],
])('the check of init for %s is fast without a tuning key', async (check, kept) => {
  const text = formatSingleFile(design({ ...BASE, check }))
  expect(text).not.toMatch(/check_defaults|interval|down_after|keep_connection|when_unreliable|vantages|linger/)
  const { configuration } = await readWritten(text.slice(0, text.indexOf('zones:')))
  const advice = { intervalMs: 5000, fastIntervalMs: 1000, downAfterMs: 2000, whenUnreliable: 'avoid' }
  expect(configuration.checks).toMatchObject([{ ...advice, ...kept }])
  expect(configuration.services).toMatchObject([{ lingerMs: 70_000 }])
})

test('the check of init follows redirects, and leaves the statuses to their default', async () => {
  const text = formatSingleFile(design({ ...BASE, check: 'https://www.example.com/' }))
  expect(text).toContain('web: { type: https, host: www.example.com, path: /, redirects: on }')
  const { configuration } = await readWritten(text.slice(0, text.indexOf('zones:')))
  expect(configuration.checks).toMatchObject([{ followsSite: true, expectStatus: [[200, 299]], verify: true }])
})
