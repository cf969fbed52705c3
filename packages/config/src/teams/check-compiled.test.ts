import { PLATFORM, PLATFORM_ZONE, readWithTeams } from '../testing/teams.ts'

const platform = PLATFORM.replace('_dmarc.example.org', '_dmarc.news.example.org, _spf.news.example.org')
const WILDCARD = `${PLATFORM_ZONE}* A 192.0.2.80\n`
const HIDES = 'no longer answer for news.example.org.'

async function messagesOf({ zone = WILDCARD, more = '', ...written }) {
  const files = {
    'team.yaml': `zones: { example.org: { records: z } }\n${more}`,
    z: '_dmarc.news 60 TXT x\n_spf.news 60 TXT x',
  }
  const { problems } = await readWithTeams({
    platform,
    zone,
    teams: { mail: { files }, shop: { files: { 'team.yaml': '' } } },
    sentBy: 'mail',
    ...written,
  })
  return problems.flatMap(({ severity, message }) => (severity === 'error' ? message : []))
}

test.each([
  ['is refused once, however many there are', {}, [HIDES]],
  ['is taken in a zone without a wildcard', { zone: PLATFORM_ZONE }, []],
  ['is taken if the platform has another one there', { zone: `${WILDCARD}a.news TXT x\n` }, []],
  ['is taken if the platform steers that name', { platform: platform.replace('www: web', 'news: web') }, []],
  ['is taken if the team has that name too', { platform: platform.replace('_spf', 'news.example.org, _spf') }, []],
  ['does not stand in the way of the platform', { sentBy: undefined }, []],
  ['does not stand in the way of another team', { sentBy: 'shop' }, []],
  [
    'is not judged while its files have other errors',
    {
      platform: platform.replace('steer: {', 'templates: { "*.apps": web }, steer: {'),
      more: 'services: { a.apps.example.org: { policy: all, pools: { fra: [10.0.0.1] } } }',
    },
    ['a host of the template'],
  ],
])("a team's record below a name that does not exist %s", async (_, written, messages) => {
  expect(await messagesOf(written)).toEqual(messages.map((message) => expect.stringContaining(message)))
})
