import { createHash } from 'node:crypto'
import { AUTHORIZED, openApi } from '@windrose/server/testing/control-api'
import { PatientClock } from '@windrose/server/testing/patient-clock'
import { CONFIG, inlineCompiler, openFixture, ZONE } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'
import { RolloutPeers } from '../rollouts/rollout-peers.ts'
import { readSavedRevision } from '../rollouts/saved-revision.ts'

const TEAMS = `teams:
  shop: { names: [shop.gslb.example.com], networks: [192.0.2.0/24] }
  mail: { names: [mail.gslb.example.com] }
`
const PLATFORM = CONFIG.replace(/^(listen|state_dir|geo):.*\n/gm, '') + TEAMS
const textOf = (team, text) => ({
  'team.yaml': 'zones: { gslb.example.com: { records: own.zone } }',
  'own.zone': `${team} 60 TXT "${text}"\n`,
})
const shopAt = (pools, more = '') => ({
  'team.yaml': `services: { shop: { policy: all, ${more} pools: { ${pools} } } }\nzones: { gslb.example.com: { steer: { shop: shop } } }`,
})
/** Its endpoint never gets a result, so its rollout goes on. */
const WAITING = shopAt('fra: [192.0.2.99]', 'checks: [tcp],')

let server
let api
let clock
beforeEach(async () => {
  clock = new PatientClock()
  server = await openFixture(`${CONFIG}${TEAMS}revisions: on\n`, { clock, host: { compression: clock.compression } })
  api = await openApi(server)
  for (const address of ['192.0.2.1', '2001:db8::1', '192.0.2.2']) await server.report(address, Verdict.up)
  server.lifecycle.run()
})
afterEach(async () => {
  jest.restoreAllMocks()
  await api.close()
  await server.close()
})

/** Lets time pass until the response has come. */
async function reply(request) {
  let found: unknown
  const settle = (pending) => {
    found = pending
  }
  request.then(settle, settle)
  await clock.until(() => found !== undefined)
  return request
}

const send = (method, path, body = {}) =>
  api.call(method, `/api/v1/${path}`, { ...AUTHORIZED, 'content-type': 'application/json' }, JSON.stringify(body))
const start = (team, files, more = {}) => send('PUT', `teams/${team}/files`, { files, ...more })
const put = (...args) => reply(start(...args))
const post = (path, body) => reply(send('POST', path, body))
const fleet = () => server.rollouts.list()
const platform = (text, more = {}) => ({
  files: { 'windrose.yaml': text, 'gslb.zone': ZONE },
  parent: fleet().heads?.platform ?? (fleet().heads ? null : fleet().head),
  ...more,
})
const filesOf = async (team, query = '') =>
  (await api.call('GET', `/api/v1/teams/${team}/files${query}`, AUTHORIZED)).json()
const refusal = (response) => `${response.statusCode} ${response.json().detail}`
const served = () => server.served.current.compiled.configuration
const isRunning = () => fleet().rollouts[0]?.phase === 'first'

test('a team puts and gets its files, also before the platform has applied, and a restart has them', async () => {
  expect(await filesOf('mail')).toMatchObject({ head: null, files: {} })
  const done = (await put('mail', textOf('mail', 'one'))).json()
  expect(done).toMatchObject({ phase: 'done', team: 'mail', previous: null })
  expect(await filesOf('mail')).toMatchObject({ head: done.id, files: textOf('mail', 'one') })
  await server.rollouts.flush()
  expect(readSavedRevision(server.host.disk, server.stateDir).teams.mail.files).toEqual(textOf('mail', 'one'))
  const config = (await api.call('GET', '/api/v1/config', AUTHORIZED)).json()
  expect([config.head, Object.keys(config.files).sort()]).toEqual([null, ['gslb.zone', 'windrose.yaml']])
})

test('the same files again begin no rollout, and the first server compiles once', async () => {
  await put('mail', textOf('mail', 'one'))
  const compile = jest.spyOn(inlineCompiler, 'everything')
  const { id } = (await put('mail', textOf('mail', 'two'))).json()
  expect(compile).toHaveBeenCalledTimes(1)
  expect((await put('mail', textOf('mail', 'two'))).json().id).toBe(id)
})

test('owners who apply at once all succeed, the platform first, and none undoes another', async () => {
  await post('rollouts', platform(PLATFORM))
  const blocking = start('shop', WAITING, { failIfAborted: false })
  await clock.until(isRunning)
  const requests = [
    start('shop', textOf('shop', 's')),
    start('mail', textOf('mail', 'm')),
    send('POST', 'rollouts', platform(PLATFORM.replace('60s', '61s'))),
  ]
  const replies = await reply(Promise.all([blocking, ...requests]))
  expect(replies.map((response) => response.json().phase)).toEqual(['aborted', 'done', 'done', 'done'])
  expect(replies[0].json().aborted.why).toContain('within 60 s')
  expect(fleet().rollouts.map(({ team }) => team)).toEqual(['shop', 'mail', undefined, 'shop', undefined])
  expect(server.reloader.applied).toMatchObject({
    files: { 'windrose.yaml': expect.stringContaining('61s') },
    teams: { shop: { files: textOf('shop', 's') }, mail: { files: textOf('mail', 'm') } },
  })
})

test('every owner goes back to its previous files after the ledger has forgotten the rollouts between', async () => {
  await post('rollouts', platform(PLATFORM))
  await put('shop', textOf('shop', 'old'))
  await post('rollouts', platform(PLATFORM.replace('60s', '61s')))
  await put('shop', textOf('shop', 'new'))
  for (let i = 0; i < 42; i++) await put('mail', textOf('mail', i))
  expect((await post('teams/shop/rollbacks/plan')).json().records).toMatchObject([{ after: ['60 "old"'] }])
  expect((await post('teams/shop/rollbacks')).json()).toMatchObject({ phase: 'done', kind: 'rollback' })
  expect((await post('rollbacks')).json()).toMatchObject({ phase: 'done' })
  expect(server.reloader.applied).toMatchObject({
    files: { 'windrose.yaml': expect.stringContaining('60s') },
    teams: { shop: { files: textOf('shop', 'old') }, mail: { files: textOf('mail', 41) } },
  })
  expect(fleet().lost).toEqual([])
}, 240_000)

test('a rollback to the own files keeps the files of teams', async () => {
  await post('rollouts', platform(PLATFORM.replace('60s', '61s')))
  await put('mail', textOf('mail', 'one'))
  expect((await post('rollbacks', { to: 'files' })).json().phase).toBe('done')
  expect([served().services[1].ttl.max, (await filesOf('mail')).files]).toEqual([60, textOf('mail', 'one')])
})

test("a team ends its own running rollout, and no other owner's rollback does", async () => {
  const waiting = start('shop', WAITING)
  await clock.until(isRunning)
  expect(refusal(await post('teams/mail/rollbacks'))).toMatch(/^409 nothing to roll back/)
  expect(refusal(await post('rollbacks'))).toMatch(/^409 nothing to roll back/)
  const ended = await post('teams/shop/rollbacks', { author: 'ann' })
  expect([ended.statusCode, ended.json().aborted?.why]).toEqual([200, 'ann has ended it'])
  expect(refusal(await reply(waiting))).toMatch(/^422 rollout \w+: aborted/)
})

test("a team's errors and plan have only its own files, by their own names", async () => {
  await put('shop', shopAt('fra: [192.0.2.9]', 'on_all_down: nodata,'))
  const refused = await put('mail', textOf('www', 'x'))
  expect([refused.statusCode, refused.json().problems]).toMatchObject([422, [{ file: 'own.zone', line: 1 }]])
  const plan = (await post('teams/mail/plan', { files: textOf('mail', 'x') })).json()
  expect(plan).toMatchObject({ records: [{ name: 'mail.gslb.example.com.' }], names: [], settings: [], warnings: [] })
})

test.each([
  ['an unknown team', 'other', textOf('mail', 'x'), {}, '404 there is no team'],
  ['files without a main file', 'mail', { 'mail.yaml': '' }, {}, '400 the files have no team.yaml'],
  ['a path that leaves the folder', 'mail', { 'team.yaml': '', '../x': '' }, {}, '400 invalid path'],
  [
    'too many files',
    'mail',
    Object.fromEntries(['team.yaml', ...Array(20).keys()].map((name) => [name, ''])),
    {},
    '413 21 files',
  ],
  ['too much text', 'mail', { 'team.yaml': '#'.repeat(600_000) }, {}, '413 the files have 600,009 bytes'],
  ['a head that is not in force', 'mail', textOf('mail', 'x'), { parent: 'other' }, '409 the fleet has changed'],
])('%s is refused', async (_, team, files, more, text) => {
  expect(refusal(await put(team, files, more))).toContain(text)
})

test("a team cannot name another owner's rollout", async () => {
  const { id } = (await put('shop', textOf('shop', 's'))).json()
  await put('mail', textOf('mail', 'm'))
  expect((await filesOf('mail', `?rollout=${id}`)).status).toBe(404)
  for (const to of [id, 'files']) expect((await post('teams/mail/rollbacks', { to })).statusCode).toBe(404)
})

test('the ninth waiting request of a team is refused', async () => {
  const blocking = start('shop', WAITING)
  await clock.until(isRunning)
  const waiting = Array.from({ length: 9 }, () => start('mail', textOf('mail', 'm')))
  const replies = await reply(Promise.all([blocking, ...waiting]))
  expect(
    replies
      .slice(1)
      .map(({ statusCode }) => statusCode)
      .sort(),
  ).toEqual([...Array(8).fill(200), 503])
})

describe('a change of the platform', () => {
  const problems = () => server.fleet.problems.all.filter(({ kind }) => kind === 'team_overruled')
  const SHOP = shopAt('fra: [192.0.2.1]', 'checks: [tcp],')

  test('that a team does not fit needs its name, and is a problem until the team applies', async () => {
    await put('shop', SHOP)
    const smaller = PLATFORM.replace('192.0.2.0/24', '192.0.2.2/32')
    expect(refusal(await post('plan', { revision: { files: platform(smaller).files } }))).toContain('--overrule shop')
    expect(refusal(await post('rollouts', platform(smaller)))).toContain('--overrule shop')
    expect(refusal(await post('rollouts', platform(smaller, { overrule: ['mail'] })))).toMatch(/^400 no team "mail"/)
    const plan = (await post('plan', { revision: { files: platform(smaller).files }, overrule: ['shop'] })).json()
    expect(plan.namesGone).toEqual(['shop.gslb.example.com.'])
    expect((await post('rollouts', platform(smaller, { overrule: ['shop'] }))).json().phase).toBe('done')
    expect(problems()).toMatchObject([{ subject: 'shop', message: expect.stringContaining('services.shop') }])
    expect((await api.get('/api/v1/teams')).json().teams[0]).toMatchObject({ overruled: true, services: [] })
    expect((await put('mail', textOf('mail', 'm'))).statusCode).toBe(200)
    await put('shop', shopAt('fra: [192.0.2.2]', 'checks: [tcp],'))
    expect([problems(), served().teams[0].isOverruled]).toEqual([[], false])
  })

  test('that takes more from a team that was overruled needs its name again', async () => {
    await put('shop', SHOP)
    await post('rollouts', platform(PLATFORM, { overrule: ['shop'] }))
    const smaller = PLATFORM.replace('192.0.2.0/24', '192.0.2.2/32')
    expect(refusal(await post('rollouts', platform(smaller)))).toMatch(/^422 team shop would lose services.shop/)
  })

  test("that breaks a team's guarantee needs its name", async () => {
    await put('shop', {
      'team.yaml': `${shopAt('fra: [192.0.2.7], sin: [192.0.2.8]')['team.yaml']}\nguarantees: [{ served_by: [fra, sin] }, { within: 20000km }]`,
    })
    const moved = PLATFORM.replace(/sin: \{ at.*\n/, 'sin: {}\n').replace(
      'policy: [{ failover: [fra, sin] }]',
      'policy: failover',
    )
    expect(refusal(await post('rollouts', platform(moved)))).toContain('--overrule shop')
    expect((await post('rollouts', platform(moved, { overrule: ['shop'] }))).json().phase).toBe('done')
  })

  test('that removes a team needs its name, a rollback brings its files back, and a later apply drops them', async () => {
    await post('rollouts', platform(PLATFORM))
    await put('mail', textOf('mail', 'm'))
    const without = PLATFORM.replace(/ {2}mail:.*\n/, '')
    expect((await post('plan', { revision: { files: platform(without).files } })).json().notes.join()).toContain(
      '--overrule mail',
    )
    expect(refusal(await post('rollouts', platform(without)))).toContain('team mail would lose all')
    await post('rollouts', platform(without, { overrule: ['mail'] }))
    await post('rollbacks')
    expect((await filesOf('mail')).files).toEqual(textOf('mail', 'm'))
    await post('rollouts', platform(without, { overrule: ['mail'] }))
    await post('rollouts', platform(without.replace('60s', '61s')))
    expect([server.reloader.applied.teams, fleet().lost]).toEqual([undefined, []])
  })
})

test('a team cannot take the service of an overruled team', async () => {
  await put('shop', shopAt('fra: [192.0.2.7]'))
  await post('rollouts', platform(PLATFORM, { overrule: ['shop'] }))
  const taking = { 'team.yaml': 'services: { shop: { policy: all, pools: { fra: [203.0.113.1] } } }' }
  expect(refusal(await put('mail', taking))).toMatch(/^422 team shop would lose its services.shop/)
})

test('a team has only its part of a compressed revision', async () => {
  const more = Array.from({ length: 60 }, (_, i) => `  t${i}: { names: [t${i}.gslb.example.com] }\n`).join('')
  await post('rollouts', platform(PLATFORM + more))
  const lines = Array.from(
    { length: 300 },
    (_, i) => `mail 60 TXT "${createHash('sha512').update(`${i}`).digest('base64')}"\n`,
  )
  expect(refusal(await put('mail', { ...textOf('mail', ''), 'own.zone': lines.join('') }))).toMatch(
    /^413 .* when compressed/,
  )
})

test('the revision has nothing of teams once their files are empty and the grants are gone', async () => {
  await put('mail', textOf('mail', 'm'))
  await put('mail', { 'team.yaml': '' })
  expect((await post('rollouts', platform(PLATFORM.replace(TEAMS, '')))).json().phase).toBe('done')
  expect(server.reloader.applied.teams).toBeUndefined()
})

test('the platform cannot go back to its files while only teams have applied, and is told what to do', async () => {
  await put('mail', textOf('mail', 'm'))
  expect(refusal(await post('rollbacks', { to: 'files' }))).toMatch(/^409 .*only teams have applied/)
})

test('a rollback whose files are refused does not end the running rollout', async () => {
  const first = (await post('rollouts', platform(PLATFORM))).json()
  const wider = PLATFORM.replace('192.0.2.0/24', '192.0.2.0/24, 203.0.113.0/24')
  await post('rollouts', platform(wider))
  await server.report('203.0.113.1', Verdict.up)
  await put('shop', shopAt('fra: [203.0.113.1]', 'checks: [tcp],'))
  const waiting = send('POST', 'rollouts', platform(wider.replace('192.0.2.2', '192.0.2.99')))
  await clock.until(isRunning)
  expect(refusal(await post('rollbacks', { to: first.id }))).toContain('--overrule shop')
  expect(isRunning()).toBe(true)
  await post('rollbacks')
  await reply(waiting)
})

test('a change that a split has lost can be fetched, and is a problem until its own owner acts or it is dismissed', async () => {
  const lost = (await put('mail', textOf('mail', 'lost'))).json()
  const [own] = server.rollouts.ledger
  const winner = { ...own, id: 'won', team: 'shop', agreed: ['a/1', 'a/2'] }
  const peer = {
    server: 'a/1',
    takesPart: true,
    isLost: true,
    reported: { ledger: [winner], serving: null, waiting: [] },
  }
  jest.spyOn(RolloutPeers.prototype, 'all', 'get').mockReturnValue([peer])
  await clock.until(() => fleet().head === 'won')
  await put('shop', textOf('shop', 'later'))
  expect(server.fleet.problems.all.find(({ kind }) => kind === 'revision_lost').message).toContain(
    `--team mail --to ${lost.id}`,
  )
  expect((await filesOf('mail', `?rollout=${lost.id}`)).files).toEqual(textOf('mail', 'lost'))
  expect((await post('rollouts/won/dismissal')).statusCode).toBe(404)
  expect((await post(`rollouts/${lost.id}/dismissal`, { author: 'ann' })).json().dismissedBy).toBe('ann')
  expect(fleet().lost).toEqual([])
})

test('the same files end the mark of an overruled team, and its way back stays', async () => {
  for (const text of ['old', 'new']) await put('mail', textOf('mail', text))
  await post('rollouts', platform(PLATFORM, { overrule: ['mail'] }))
  await put('mail', textOf('mail', 'new'))
  expect(server.reloader.applied.teams.mail).toEqual({ files: textOf('mail', 'new'), previous: textOf('mail', 'old') })
  expect((await api.get('/api/v1/teams')).json().teams[0]).toEqual({
    ...{ name: 'shop', names: ['shop.gslb.example.com.'], networks: ['192.0.2.0/24'] },
    ...{ services: [], leftOut: [], overruled: false },
  })
})

test("a team's request is answered only when the other servers have agreed", async () => {
  const peer = {
    server: 'iad/ns2',
    takesPart: true,
    isLost: false,
    reported: { ledger: [], serving: null, waiting: [] },
  }
  const peers = jest.spyOn(RolloutPeers.prototype, 'all', 'get').mockReturnValue([peer])
  const waiting = start('mail', textOf('mail', 'm'))
  await clock.until(() => fleet().rollouts[0]?.phase === 'rest')
  await clock.advance(1000)
  const ledger = [{ ...server.rollouts.ledger[0], agreed: [peer.server] }]
  peers.mockReturnValue([{ ...peer, reported: { ...peer.reported, ledger } }])
  expect((await reply(waiting)).json().phase).toBe('done')
})

test.each([
  ['aborts the rollout', [], 'aborted'],
  ['is applied if the team is overruled', ['shop'], 'done'],
])("a change of the platform's check that a team's endpoint fails %s", async (_, overrule, phase) => {
  const withCheck = (port) => PLATFORM.replace('checks:\n', `checks:\n  shared: { type: tcp, port: ${port} }\n`)
  await post('rollouts', platform(withCheck(81)))
  await server.report('192.0.2.7', Verdict.up)
  await put('shop', shopAt('fra: [192.0.2.7, { address: 192.0.2.8, checks: [] }]', 'checks: [shared],'))
  const hash = served().revision
  const waiting = send('POST', 'rollouts', platform(withCheck(82).replace('192.0.2.2', '192.0.2.99'), { overrule }))
  await clock.until(() => served().revision !== hash)
  await server.report('192.0.2.7', Verdict.down)
  await server.report('192.0.2.99', Verdict.up)
  expect((await reply(waiting)).json().phase).toBe(phase)
})

test("a team's rollback to earlier files ends its running rollout first", async () => {
  const { id } = (await put('shop', textOf('shop', 'old'))).json()
  await put('shop', textOf('shop', 'new'))
  const waiting = start('shop', WAITING)
  await clock.until(isRunning)
  const back = await post('teams/shop/rollbacks', { to: id, author: 'ann' })
  expect([back.statusCode, (await filesOf('shop')).files]).toEqual([201, textOf('shop', 'old')])
  expect(refusal(await reply(waiting))).toContain('ann has ended it')
})

test("an overruled team's status says so until the team applies, even if all its entries are served", async () => {
  const notesOf = async (team) => (await api.get(`/api/v1/status?team=${team}`)).json().notes
  await put('mail', textOf('mail', 'm'))
  await post('rollouts', platform(PLATFORM, { overrule: ['mail'] }))
  expect([await notesOf('mail'), await notesOf('shop')]).toMatchObject([[{ kind: 'team_unprotected' }], []])
  await put('mail', textOf('mail', 'm'))
  expect(await notesOf('mail')).toEqual([])
})

test.each([
  ['the platform', () => post('rollouts', platform(PLATFORM.replace('60s', '61s'))), undefined],
  ['a team that goes first', () => put('mail', textOf('mail', 'm')), 'mail'],
])("a request of %s cancels a team's compilation, which then begins again", async (_, request, owner) => {
  const endless = (_files, signal) =>
    new Promise((end) => signal.addEventListener('abort', () => end({ refusal: 'cancelled', problems: [] })))
  const compile = jest.spyOn(inlineCompiler, 'everything').mockImplementationOnce(endless)
  const slow = start('shop', textOf('shop', 's'))
  await clock.until(() => compile.mock.calls.length > 0)
  expect([(await request()).json().phase, (await reply(slow)).json().phase]).toEqual(['done', 'done'])
  expect(fleet().rollouts.map(({ team }) => team)).toEqual(['shop', owner])
})

test('keepNames refuses a change that removes a steered name, and no other change', async () => {
  const keepNames = true
  await put('shop', shopAt('fra: [192.0.2.7]'))
  expect((await put('shop', shopAt('iad: [192.0.2.8]'), { keepNames })).json().phase).toBe('done')
  expect(refusal(await put('shop', { 'team.yaml': '' }, { keepNames }))).toMatch(/^422 .* 1 steered name: shop.gslb/)
  const steering = (text) => post('rollouts', platform(PLATFORM.replace('www: web', text), { keepNames }))
  expect(refusal(await steering('ww: web'))).toMatch(/^422 .* 1 steered name: www.gslb/)
  expect((await steering('WWW: plain')).json().phase).toBe('done')
})

test('an apply refuses a new slip until it is overruled, and a rollback to it is not refused', async () => {
  const withZone = (lines, more) => {
    const request = platform(PLATFORM, more)
    return post('rollouts', {
      ...request,
      files: { ...request.files, 'gslb.zone': request.files['gslb.zone'] + lines },
    })
  }
  const slip = '_dmarc IN TXT v=DMARC1; p=reject\n'
  expect(refusal(await withZone(slip))).toMatch(/^422 the zone files have 1 new slip: .*--allow-slips/)
  expect((await withZone(slip, { allowSlips: true })).json().phase).toBe('done')
  expect((await withZone(`${slip}more IN TXT "text"\n`)).json().phase).toBe('done')
  expect((await withZone('')).json().phase).toBe('done')
  expect((await post('rollbacks', {})).json().phase).toBe('done')
})

describe('guarantees', () => {
  // A proof with the bundled geo database takes seconds.
  const LAX = PLATFORM + /^geo:.*\n/m.exec(CONFIG)[0]
  const GUARANTEE = 'guarantees: [{ served_by: [fra, iad] }]'
  const STRICT = LAX.replace('sin: [192', 'iad: [192').replace('[fra, sin]', '[fra, iad]') + GUARANTEE

  test("a team's rollback and its plan are refused if they break the platform's guarantee", async () => {
    for (const site of ['sin', 'fra']) await put('shop', shopAt(`${site}: [192.0.2.7]`))
    await post('rollouts', platform(STRICT))
    for (const path of ['teams/shop/rollbacks/plan', 'teams/shop/rollbacks'])
      expect(refusal(await post(path))).toMatch(/^422 guarantees\[0\]: .* goes to sin/)
  })

  test("a team's rollback may break the team's own guarantee", async () => {
    const { 'team.yaml': two } = shopAt('fra: [192.0.2.7], sin: [192.0.2.8]')
    await put('shop', { 'team.yaml': `${two}\nguarantees: [{ survives: 1 }]` })
    await put('shop', shopAt('fra: [192.0.2.7]'))
    await post('rollouts', platform(STRICT.replace(/ {2}sin: \{ at.*\n/, '')))
    expect(served().sites).toHaveLength(2)
    expect((await post('teams/shop/rollbacks')).json().phase).toBe('done')
    expect((await filesOf('shop')).files['team.yaml']).toContain('survives')
  })

  test('a change is refused only for a guarantee that it newly breaks in a service', async () => {
    for (const text of [STRICT, LAX]) await post('rollouts', platform(text))
    await put('shop', shopAt('sin: [192.0.2.7]'))
    await post('rollbacks')
    const unrelated = platform(STRICT.replace('60s', '61s'))
    const warning = expect.objectContaining({ message: expect.stringContaining('as it did before') })
    expect((await post('plan', { revision: { files: unrelated.files } })).json().warnings).toContainEqual(warning)
    expect((await post('rollouts', unrelated)).json().phase).toBe('done')
    expect((await put('shop', shopAt('sin: [192.0.2.8]'))).json().phase).toBe('done')
    const another = LAX + GUARANTEE
    expect(refusal(await post('rollouts', platform(another)))).toMatch(/^422 .*service plain/)
    const changed = STRICT.replace('{ served_by', '{ lost: 1, served_by')
    expect(refusal(await post('rollouts', platform(changed)))).toMatch(/^422 .*service shop/)
  })
})

test("a plan names the latest change of its owner if it undoes it, and never another owner's", async () => {
  await put('shop', textOf('shop', 'old'))
  await post('rollouts', platform(PLATFORM.replace('60s', '61s'), { author: 'ann' }))
  await put('shop', textOf('shop', 'new'), { author: 'bob' })
  await put('mail', textOf('mail', 'one'), { author: 'eve' })
  const ofTeam = async (team, files) => (await post(`teams/${team}/plan`, { files })).json().undoes
  const ofPlatform = async (text) => (await post('plan', { revision: { files: platform(text).files } })).json().undoes
  expect((await ofTeam('shop', textOf('shop', 'old'))).rollout).toMatchObject({ author: 'bob', team: 'shop' })
  expect((await ofTeam('mail', { 'team.yaml': '{}' })).rollout.author).toBe('eve')
  expect(await ofTeam('shop', textOf('shop', 'new"\nshop 60 TXT "more'))).toBeUndefined()
  expect(await ofPlatform(PLATFORM)).toMatchObject({
    rollout: { author: 'ann', startedAt: expect.stringMatching(/^\d{4}-/) },
    changes: ['services.plain.ttl is 60s, was 61s'],
  })
  expect(await ofPlatform(PLATFORM.replace('60s', '62s'))).toBeUndefined()
})

test('with "since", a plan finds what it undoes of earlier changes too', async () => {
  await put('shop', textOf('shop', 'old'))
  const bobs = (await put('shop', textOf('shop', 'new'), { author: 'bob' })).json().id
  await put('shop', textOf('shop', 'new"\nshop 60 TXT "more'))
  const anns = (await post('rollouts', platform(PLATFORM.replace('60s', '61s'), { author: 'ann' }))).json().id
  await post('rollouts', platform(`${PLATFORM.replace('60s', '61s')}\n# A comment`))
  const ofTeam = async (since) =>
    (await post('teams/shop/plan', { files: textOf('shop', 'old"\nshop 60 TXT "more'), since })).json().undoes
  const ofPlatform = async (since) =>
    (await post('plan', { revision: { files: platform(PLATFORM).files }, since })).json().undoes
  expect([await ofTeam(undefined), await ofPlatform(undefined), await ofPlatform('unknown')]).toEqual(
    Array(3).fill(undefined),
  )
  expect([(await ofTeam(bobs)).rollout.author, (await ofPlatform(anns)).rollout.author]).toEqual(['bob', 'ann'])
  await post('rollouts', platform(PLATFORM))
  const latest = (await post('rollouts', platform(PLATFORM.replace('60s', '62s'), { author: 'eve' }))).json().id
  expect([await ofPlatform(`after:${latest}`), (await ofPlatform(`after:${anns}`)).rollout.author]).toEqual([
    undefined,
    'eve',
  ])
})
