import { teamOfService } from '../ownership/team-of-service.ts'
import { PLATFORM, readWithTeams } from '../testing/teams.ts'

const FILE = `checks:
  own: { type: tcp, port: 1 }
services:
  shop: { policy: all, checks: [own], pools: { fra: [192.0.2.10] } }
  app: { policy: all, pools: { fra: [] } }
guarantees:
  - { service: shop, served_by: [fra] }
zones:
  example.org:
    steer: { a.shop: shop, b.shop: shop }
    templates: { "*.apps.shop": app }
    acme: [a.shop, b.shop]
    records: shop.zone
`
const ZONE = 'zones["example.org"]'

async function overrule(text, platform = PLATFORM) {
  const files = { 'team.yaml': text, 'shop.zone': 'c.shop 60 TXT x\n' }
  return (await readWithTeams({ platform, teams: { shop: { files, isOverruled: true } } })).configuration
}

test.each([
  ['nothing that fits', ['', ''], []],
  ['one name on a line', ['b.shop: shop', 'pay: shop'], [`${ZONE}.steer.pay`]],
  ['a template', ['*.apps.shop', '*.apps'], [`${ZONE}.templates["*.apps"]`]],
  ['one challenge', ['a.shop, b.shop]', 'a.shop, www]'], [`${ZONE}.acme[1]`]],
  ['a guarantee', ['service: shop', 'service: web'], ['guarantees[0]']],
  [
    'a check, and all that depends on it',
    ['port: 1', 'port: 1, max_rate: 0.01'],
    ['checks.own', 'services.shop', 'guarantees[0]', `${ZONE}.steer["a.shop"]`, `${ZONE}.steer["b.shop"]`],
  ],
])('an overruled team loses %s', async (_, [from, to], entries) => {
  const { teams } = await overrule(FILE.replace(from, to))
  expect(teams[0].leftOut.map(({ entry }) => entry).sort()).toEqual(entries.sort())
})

test('an overruled team loses its records in a zone that is now transferred', async () => {
  const { teams } = await overrule(FILE, PLATFORM.replace('records: org.zone', 'records: { primaries: [192.0.2.1] }'))
  expect(teams[0].leftOut.map(({ entry }) => entry)).toEqual([`${ZONE}.records`])
})

test("the hosts of a team's template are the team's, also before they have a service", async () => {
  const configuration = await overrule(FILE)
  const ownerOf = (name) => teamOfService(configuration, name)?.name
  expect(['a.apps.shop.example.org', 'a.apps.shop.example.org/fra', 'a.example.org'].map(ownerOf)).toEqual([
    'shop',
    'shop',
    undefined,
  ])
})

test("a fence that an overruled team has lost is a warning at the service's policy", async () => {
  const policy = 'policy: { geo: { areas: { 10.0.0.0/8: { sites: [gone], fence: on }, default: [fra] } } }'
  const text = `services:\n  shop:\n    pools: { fra: [10.0.0.1], gone: [10.0.0.2] }\n    ${policy}\n`
  const { problems } = await readWithTeams({ teams: { shop: { files: { 'team.yaml': text }, isOverruled: true } } })
  expect(problems.filter(({ message }) => message.includes('has lost its last site'))).toMatchObject([
    { severity: 'warning', position: { line: 4, column: 5 } },
  ])
})
