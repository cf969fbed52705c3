import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { targetsToProbe } from '@windrose/fleet'
import { openTeams, PLATFORM, type TeamsFixture } from '@windrose/server/testing/teams'
import { Verdict } from '@windrose/steering'
import { findOrphans } from '@windrose/what-if'
import { readJournal } from './lists/journal-lines.ts'
import { findSourceProblems } from './source-problems.ts'

let teams: TeamsFixture
beforeEach(async () => {
  teams = await openTeams([
    { name: 'shop-ci', role: 'administer', team: 'shop' },
    { name: 'mail-ci', role: 'administer', team: 'mail' },
    { name: 'cluster', role: 'register', sites: ['fra'] },
  ])
})
afterEach(() => {
  jest.restoreAllMocks()
  return teams.close()
})

const SITE = '/sites/fra/sources/k8s'
const POOL = '/services/shop/pools/fra/sources/k8s'
const OF_MAIL = 'mail/fra/198.51.100.130'
const OF_SHOP = 'shop/fra/198.51.100.7'
const OF_WEB = 'web/fra/192.0.2.77'
const send = async (as: string, request: string, body?: object) => (await teams.send(as, request, body)).json()
const served = () =>
  teams.server.served.current.compiled.configuration.endpoints
    .flatMap(({ endpoint }) => (endpoint.source ? endpoint.id : []))
    .sort()

function list(as: string, id: string, staleAfter = '1d') {
  const [service, , address] = id.split('/')
  return send(as, `PUT ${SITE}`, { lists: [{ service, endpoints: [address] }], staleAfter })
}

/** The subjects of the failing sources in a team's status, two hours from now. */
async function failingLater(team: string) {
  const { clock } = teams.server.sources.registry
  const later = clock.now() + 7_200_000
  const now = jest.spyOn(clock, 'now').mockReturnValue(later)
  const found = findSourceProblems(teams.server).get('source_failing')
  now.mockRestore()
  // The server's own timer must not replace them before the status is read.
  const all = jest
    .spyOn(teams.server.fleet.problems, 'all', 'get')
    .mockReturnValue(found.map(({ afterMs: _, ...problem }) => ({ ...problem, kind: 'source_failing', since: 0 })))
  const { problems } = await send('own', `GET /status?team=${team}`)
  all.mockRestore()
  return problems.flatMap(({ kind, subject }) => (kind === 'source_failing' ? subject : []))
}

test('three owners use one name at a site, and each is overdue and retired on its own', async () => {
  await list('shop-ci', OF_SHOP, '1h')
  await list('mail-ci', OF_MAIL)
  await list('cluster', OF_WEB, '1h')
  expect(served()).toEqual([OF_MAIL, OF_SHOP, OF_WEB])
  expect([await failingLater('shop'), await failingLater('mail')]).toEqual([['*:shop/fra/k8s'], []])
  expect((await send('mail-ci', `DELETE ${SITE}`)).removed).toEqual([OF_MAIL])
  for (const removed of [[OF_WEB], []])
    expect(await send('own', `DELETE ${SITE}`)).toMatchObject({
      removed,
      warnings: ['source k8s of shop/fra stays: it belongs to the team shop'],
    })
  expect((await send('own', `DELETE ${POOL}`)).removed).toEqual([OF_SHOP])
})

test.each([
  ['own', false, [OF_SHOP]],
  ['own', true, []],
  ['cluster', false, []],
])(
  "only an operator retires a team's source, and only if the name is unambiguous (%s, two teams: %s)",
  async (as, areTwo, removed) => {
    await list('shop-ci', OF_SHOP)
    if (areTwo) await list('mail-ci', OF_MAIL)
    expect((await send(as, `DELETE ${SITE}`)).removed).toEqual(removed)
  },
)

test.each([
  ['cluster', 'shop-ci'],
  ['shop-ci', 'cluster'],
])('a list of %s is neither replaced nor ended by %s in the same pool', async (first, second) => {
  await list(first, OF_SHOP)
  const refusal = { status: 403, detail: expect.stringContaining('source k8s of shop/fra belongs to the') }
  expect(await send(second, `PUT ${POOL}`, { endpoints: ['198.51.100.6'] })).toMatchObject(refusal)
  expect(await send(second, `DELETE ${POOL}`)).toMatchObject(refusal)
  expect((await send(second, `PUT ${POOL}`, { endpoints: 1 })).status).toBe(400)
  expect((await list(second, 'shop/fra/198.51.100.6')).refused).toHaveLength(1)
  expect([served(), teams.server.sources.failures.all.has('shop/fra/k8s')]).toEqual([[OF_SHOP], false])
})

test("the platform's source does not take over the list of a team's service with the same addresses", async () => {
  await list('shop-ci', OF_SHOP)
  expect((await list('cluster', OF_SHOP)).refused).toHaveLength(1)
  expect((await send('shop-ci', `DELETE ${SITE}`)).removed).toEqual([OF_SHOP])
})

describe('with shared networks', () => {
  const API = 'services:\n  api: { policy: failover, checks: [tcp], pools: { fra: [] } }\n'
  const OF_API = 'api/fra/198.51.100.7'
  const platform = PLATFORM.replace('198.51.100.128/25', '198.51.100.0/24')
  beforeEach(async () => {
    await teams.apply({ platform, mail: API })
    await list('mail-ci', OF_API)
  })

  test('a team does not inherit the machines of another, which can still remove its list', async () => {
    await teams.apply({ platform, shop: API })
    expect(served()).toEqual([])
    const referrers = {
      overrides: [],
      tokens: [],
      configured: new Set<string>(),
      lists: teams.server.sources.registry.current,
    }
    expect(
      findOrphans(teams.server.served.current.compiled.configuration, referrers).map(({ message }) => message),
    ).toContainEqual(expect.stringContaining('api/fra are ignored: the list belongs to the team mail'))
    expect((await send('shop-ci', 'DELETE /services/api/pools/fra/sources/k8s')).status).toBe(403)
    expect((await list('mail-ci', OF_API)).refused).toHaveLength(1)
    expect((await send('mail-ci', `DELETE ${SITE}`)).removed).toEqual([OF_API])
  })

  test("the next team's list of the same name gives the machines of the last no grace period", async () => {
    await teams.server.report('198.51.100.7', Verdict.up)
    expect((await send('mail-ci', `PUT ${SITE}`, { lists: [] })).held).toHaveLength(1)
    await teams.apply({ platform, shop: API })
    await list('shop-ci', 'api/fra/198.51.100.6')
    expect(served()).toEqual(['api/fra/198.51.100.6'])
  })

  test('a service keeps its endpoints on its way through the platform to another team, if each takes the list over', async () => {
    await teams.apply({ platform: platform.replace('services:\n', API) })
    expect(served()).toEqual([OF_API])
    await list('cluster', OF_API)
    await teams.apply({ platform, shop: API })
    expect(served()).toEqual([OF_API])
    await list('shop-ci', OF_API)
    expect((await send('cluster', `DELETE ${SITE}`)).removed).toEqual([])
    expect((await send('shop-ci', `DELETE ${SITE}`)).removed).toEqual([OF_API])
  })

  test('a probe takes the turns of the team that uses it, unless others use it too', async () => {
    const owner = () =>
      targetsToProbe(teams.server.fleet.endpointIndex).find(({ address }) => address === '198.51.100.7').owner
    expect(owner()).toBe('mail')
    await list('shop-ci', OF_SHOP)
    expect(owner()).toBe('*')
    await list('cluster', 'web/fra/198.51.100.7')
    expect(owner()).toBeUndefined()
  })
})

describe('with the journal that a server of 0.4.0 has written', () => {
  const journal = readFileSync(join(__dirname, '../testing/sources-0.4.0.jsonl'), 'utf8')
  beforeEach(() => {
    readJournal(journal, teams.server.sources.registry)
    return teams.server.served.joined()
  })

  test('the lists of 0.4.0 stay in force, and only their owners end them', async () => {
    expect(served()).toEqual([OF_SHOP, OF_WEB])
    expect(await failingLater('shop')).toEqual(['*:shop/fra/k8s'])
    for (const [as, source, removed] of [
      ['cluster', 'k8s', []],
      ['shop-ci', 'asg', []],
      ['shop-ci', 'k8s', [OF_SHOP]],
      ['cluster', 'asg', [OF_WEB]],
    ] as const)
      expect((await send(as, `DELETE /sites/fra/sources/${source}`)).removed).toEqual(removed)
  })

  test("a team's renewal replaces its report of 0.4.0", async () => {
    await list('shop-ci', OF_SHOP)
    expect([teams.server.sources.registry.get('*/fra/k8s'), await failingLater('shop')]).toEqual([undefined, []])
  })
})
