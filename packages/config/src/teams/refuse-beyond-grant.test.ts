import { PLATFORM, PLATFORM_ZONE, readWithTeams, SHOP } from '../testing/teams.ts'

async function errorsOf(text, { records = '', ...written } = {}) {
  const teams = { shop: { files: { 'team.yaml': text, 'shop.zone': records } } }
  const { problems } = await readWithTeams({ teams, sentBy: 'shop', ...written })
  return problems.filter(({ severity }) => severity === 'error')
}

const withCheck = (keys) => `checks: { own: { type: tcp, port: 1, interval: 1m, ${keys} } }\n${SHOP}`

test.each([
  ['a mistyped service', SHOP.replace('shop: shop', 'shop: shopp'), 'shopp', /"shop"/],
  ['a mistyped check', SHOP.replace('[open]', '[opem]'), '[opem', /"open"/],
  ['a check that is not granted', SHOP.replace('[open]', '[secret]'), '[secret', /teams.shop.checks/],
  ['a mistyped zone', SHOP.replace('example.org', 'exampel.org'), 'exampel', /"example.org"/],
  ['a name outside its grant', SHOP.replace('shop: shop', 'pay: shop'), 'pay', /teams.shop.names/],
  ['a challenge outside its grant', `${SHOP}    acme: [shop, pay]`, 'pay', /teams.shop.names/],
  [
    'a check address outside',
    SHOP.replace('192.0.2.11', '{ address: 192.0.2.11, check_address: 10.0.0.1 }'),
    '10.0',
    /teams.shop.networks/,
  ],
  [
    'a resolver outside',
    SHOP.replace('[192.0.2.11]', '{ sources: { a: { srv: _a._tcp.example.net, resolver: 10.0.0.1 } } }'),
    '10.0',
    /networks/,
  ],
  ['a file of endpoints', SHOP.replace('[192.0.2.11]', '{ sources: { a: { file: list } } }'), 'list', /the API/],
  ['a source address', withCheck('source_address: 10.0.0.1'), '10.0', /a check of the platform/],
  ['a long timeout', withCheck('timeout: 21s'), 'timeout', /^write at most 20s/],
  ['a limit of concurrent probes', withCheck('max_concurrent: 1'), 'max_concurrent', /^remove it/],
  [
    "the name of the platform's check",
    `checks: { secret: { type: tcp, port: 1 } }\n${SHOP}`,
    'secret',
    /copy it unchanged/,
  ],
  ['the name of a site', 'services: { sin: { policy: all, pools: { fra: [10.0.0.1] } } }', 'sin', /another name/],
])('the error for %s points at it, and says what to do', async (_, text, word, pattern) => {
  const [{ position, hint }] = await errorsOf(text)
  const line = text.split('\n')[position.line - 1]
  expect([line.slice(position.column - 1, position.column - 1 + word.length), hint]).toEqual([
    word,
    expect.stringMatching(pattern),
  ])
})

test.each([
  ['the longest waits', withCheck('timeout: 20s, initial_delay: 20s')],
  ['the built-in service for a name', SHOP.replace('shop: shop', 'shop: shop, me.shop: whoami')],
  [
    'a service that is named like a host in its own grant',
    'services: { a.shop.example.org: { policy: all, pools: { fra: [10.0.0.1] } } }',
  ],
  [
    'exactly 100 aliases',
    `services: { a: { policy: all, pools: { fra: [${Array.from({ length: 100 }, (_, i) => `{ alias: a${i}.example.net }`)}] } } }`,
  ],
])('a team may have %s', async (_, text) => {
  expect(await errorsOf(text)).toEqual([])
})

test('the built-in service is for names, not for pools', async () => {
  expect(await errorsOf(SHOP.replace('[192.0.2.11]', '{ service: whoami }'))).toMatchObject([
    { message: expect.stringContaining('the team has no service "whoami"') },
  ])
})

test.each([
  ['[192.0.2.0/29]', "the team's networks are 192.0.2.0/29"],
  ['[]', 'the team has no networks'],
])('an address outside the networks %s has an error that lists them', async (networks, words) => {
  const [{ message }] = await errorsOf(SHOP, { platform: PLATFORM.replace('[192.0.2.0/25]', networks) })
  expect(message).toContain(`192.0.2.10 would be contacted, but ${words}`)
})

test("a team cannot point the platform's template at another service", async () => {
  const platform = PLATFORM.replace('steer: {', 'templates: { "*.apps.shop": web }, steer: {')
  const errors = await errorsOf(`${SHOP}    templates: { "*.apps.shop": shop }`, { platform })
  expect(errors).toMatchObject([{ message: expect.stringContaining('steers this to web') }])
})

test("an error in a team's records is at its line", async () => {
  const errors = await errorsOf(`${SHOP}    records: shop.zone`, { records: 'a.shop 60 TXT x\nb.shop 60 A nonsense' })
  expect(errors).toMatchObject([{ position: { file: 'team:shop/shop.zone', line: 2 } }])
})

test.each([
  ['steered name', 'shop CNAME example.net.', SHOP, 8],
  ['challenge', '_acme-challenge.shop CNAME example.net.', `${SHOP}    acme: [shop]`, 9],
])("a team's %s that clashes with a record of the platform is the team's error", async (_, record, text, line) => {
  const errors = await errorsOf(text, { zone: `${PLATFORM_ZONE}${record}\n` })
  expect(errors).toMatchObject([{ position: { file: 'team:shop/team.yaml', line } }])
})

test("an error in the platform's records that names nothing of a team stays the platform's", async () => {
  const errors = await errorsOf(SHOP, { zone: `${PLATFORM_ZONE}www CNAME example.net.\n` })
  expect(errors.map(({ position }) => position.file.startsWith('team:'))).toEqual([false])
})

describe("with the platform's steer_file", () => {
  const platform = PLATFORM.replace('steer: {', 'steer_file: names, steer: {')

  test("a name in it cannot lead to a team's service", async () => {
    const errors = await errorsOf(SHOP, { platform, files: { names: 'pay shop/fra\n' } })
    expect(errors).toMatchObject([{ message: expect.stringMatching(/steer_file: "shop" belongs to team shop/) }])
  })

  test('a team cannot steer a name in it to another service', async () => {
    const errors = await errorsOf(SHOP, { platform, files: { names: 'shop web\n' } })
    expect(errors).toMatchObject([{ message: expect.stringContaining('steers this to web') }])
  })
})

test("a team cannot add a receiver, which could send the platform's files", async () => {
  const errors = await errorsOf(`notify: [{ url: "http://127.0.0.1", auth: { token_file: platform.token } }]\n${SHOP}`)
  expect(errors).toMatchObject([{ message: expect.stringContaining('notify') }])
})
