import assert from 'node:assert'
import { readPrefix } from '@windrose/ip'
import { openTeams, type TeamsFixture } from '@windrose/server/testing/teams'
import fc from 'fast-check'
import { readProxyUser } from './proxy-user.ts'

const PROXY = {
  addresses: [readPrefix('127.0.0.1/32')!.prefix],
  header: 'x-user',
  role: 'none',
  groupsHeader: 'x-groups',
  groups: [
    { name: 'staff', role: 'read' },
    { name: 'sre', role: 'operate' },
    { name: 'shop', role: 'administer', team: 'shop' },
    { name: 'mail', role: 'operate', team: 'mail' },
    { name: 'mail-guests', role: 'read', team: 'mail' },
  ],
  users: [{ name: 'repo:acme/shop', role: 'operate', team: 'shop' }],
} as const

let teams: TeamsFixture
beforeAll(async () => {
  teams = await openTeams([], { proxy: PROXY })
})
afterAll(() => teams.close())

const as = (groups: string | string[], user = 'bob') => ({ 'x-user': user, 'x-groups': groups })
const drain = (headers, target: string) =>
  teams.send(headers, 'POST /overrides', { target, action: 'drain', reason: 'test', dryRun: true })

test.each([
  ['shop, mail', 'shop', 'bob (team shop)'],
  ['shop, mail', 'mail', 'bob (team mail)'],
  ['shop,sre', 'web', 'bob'],
  ['shop,staff', 'web', 403],
  ['shop,mail-guests', 'mail', 403],
  ['other', 'shop', 403],
])('a user in the groups "%s" who drains %s is judged by each group alone: %s', async (groups, target, expected) => {
  const reply = await drain(as(groups), target)
  expect(reply.json().override?.author ?? reply.statusCode).toBe(expected)
})

test("the role of one group does not administer the fleet, or another group's team", async () => {
  expect((await teams.send(as('shop,sre'), 'POST /reload')).statusCode).toBe(403)
  expect((await teams.send(as('shop,mail'), 'GET /teams/mail/files')).statusCode).toBe(403)
})

test('a user can have a role by name, and one without any is told what to do', async () => {
  expect((await drain(as('', 'repo:acme/shop'), 'shop')).statusCode).toBe(200)
  expect((await drain(as('', 'repo:stranger/shop'), 'shop')).body).toContain('has no role')
})

test.each(['utf8', 'latin1'])('names of users and groups are read in %s', (encoding) => {
  const groups = ['Domänen-Admins', 'qualità', 'sre'].map((name) => ({ name, role: 'operate' }))
  const sent = (text: string) => Buffer.from(text, encoding).toString('latin1')
  const read = (own: string) =>
    readProxyUser({ headers: { 'x-user': sent('weiß') }, rawHeaders: ['x-groups', sent(own)] }, { ...PROXY, groups })
  expect(read('Domänen-Admins, qualità')).toMatchObject({ name: 'weiß', grants: [{}, {}] })
  expect(read('sre\u00a0')).toEqual({ name: 'weiß', grants: [] })
})

test('a repeated header of groups is refused', async () => {
  expect((await drain(as(['sre', 'staff']), 'web')).json()).toMatchObject({
    status: 400,
    detail: expect.stringContaining('is repeated'),
  })
})

test('the session has the highest role and all teams of a user', async () => {
  const session = (await teams.send(as('staff,mail,shop'), 'GET /session')).json()
  expect(session).toEqual({
    user: 'bob',
    role: 'administer',
    teams: ['mail', 'shop'],
    operates: ['mail', 'shop'],
    by: 'proxy',
  })
})

test('any list of groups gives the grants of exactly those groups, or else the usual role', async () => {
  const group = fc.oneof(
    fc.constantFrom(...PROXY.groups.map(({ name }) => name)),
    fc.stringMatching(/^(sre|shop)?[\w:;"*-]{0,3}$/),
  )
  const property = fc.property(fc.array(group), fc.constantFrom(',', ', ', ' ,'), (names, comma) => {
    const sent = { headers: { 'x-user': 'bob' }, rawHeaders: ['Other', 'x-groups', 'X-Groups', names.join(comma)] }
    const expected = PROXY.groups.filter(({ name }) => names.includes(name)).map((group) => ({ ...group, name: 'bob' }))
    const { grants } = readProxyUser(sent, { ...PROXY, role: 'read' })!
    assert.deepEqual(grants, expected.length > 0 ? expected : [{ name: 'bob', role: 'read' }])
  })
  await fc.assert(property)
})

test('a user of two teams must say whose pools at a site are to be drained', async () => {
  const drain = async (target) =>
    (await teams.send(as('mail,shop'), 'POST /overrides', { target, action: 'drain', reason: 'test', dryRun: true }))
      .statusCode
  expect([await drain('fra'), await drain('team:mail/fra'), await drain('team:shop/fra')]).toEqual([400, 200, 200])
})
