import assert from 'node:assert'
import { KINDS } from '@windrose/api'
import fc from 'fast-check'
import { failed, HOOK, problemOf, SECOND, World } from '../testing/paging-world.ts'
import { describeProblems, PAGE_WORDS_MAX } from './compose-text.ts'
import { MICROSOFT_TEAMS, SLACK } from './formats/chats.ts'
import { EMAIL } from './formats/email.ts'

async function page(prepare) {
  const world = Object.assign(new World(), { alive: ['ns1'] })
  world.down()
  prepare(world)
  await world.pass(60)
  return world
}

test('a page says what has failed, where its users are, what was changed, and what to do', async () => {
  const world = await page((world) => {
    world.worsen('web', { moved: [{ to: 'iad', share: 0.25 }] })
    world.change = {
      at: world.time - 3 * SECOND,
      by: 'ann',
      text: 'configuration 1a loaded; checks.login.path changed',
    }
  })
  world.up()
  await world.pass(2)
  expect(world.notifications.map(({ text }) => text)).toEqual([
    'New: site fra is down for web: timeout. Its users now go to iad. Changed 3 s earlier by ann: configuration 1a loaded; checks.login.path changed. What to do: Repair the site, or undo that change.',
    'Resolved: site fra is up again for web, after 60 s.',
  ])
})

test('the end of a dead site that was removed from the configuration does not claim that it is up again', async () => {
  const world = await page(() => {})
  world.up()
  world.incidents[0].services[0].endedAs = 'removed'
  await world.pass(2)
  expect(world.notifications[1].text).toMatch(/: site fra was removed from the configuration of web, after/)
})

test.each(Object.keys(KINDS).filter((kind) => KINDS[kind].sentTo === 'tickets'))(
  'a ticket of the kind %s says what to do',
  (kind) => {
    const problem = { kind, subject: 'web', about: { services: ['web'] }, message: 'it is broken' }
    const context = { seenFrom: [], sites: [], findChange: () => undefined }
    expect(describeProblems('New', [problem], context)).toMatch(/it is broken\. What to do: \w.+/)
  },
)

const PAGES = Object.keys(KINDS).filter((kind) => KINDS[kind].severity === 'page' && KINDS[kind].sentTo === 'all')

test('no page has more than 60 words, or lacks its remedy, however much has failed', async () => {
  const words = fc.array(fc.constant('word'), { minLength: 1, maxLength: 90, size: 'max' }).map((all) => all.join(' '))
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...PAGES), fc.nat(40), words, words, async (kind, count, reason, change) => {
      const { notifications } = await page((world) => {
        const names = Array.from({ length: count + 1 }, (_, n) => `service${n}`)
        const outages = [{ ...failed('', world.time).outages[0], reason }]
        const unserved = (name) => [{ clients: `${name} over IPv6 in country:DE`, groups: ['ipv6 '], isCause: true }]
        for (const name of names) world.worsen(name, { outages, unserved: unserved(name), moved: [{ to: name }] })
        world.incidents = names.slice(0, 8).map((site) => ({ ...world.incidents[0], site }))
        const more = (name) => ({ ...problemOf('answers_failing', name), kind, message: `${name} ${reason}` })
        if (kind !== 'site_down')
          world.problems = names.map((name) => ({ ...more(name), about: { services: [name], site: name } }))
        Object.assign(world, {
          target: { ...HOOK, pageAfterMs: count % 2 },
          change: { at: 0, by: change, text: change },
        })
      })
      assert(notifications.length > 0)
      for (const { text, kind } of notifications) {
        assert(text.split(' ').length <= PAGE_WORDS_MAX, text)
        assert(
          text.endsWith(
            `What to do: ${kind === 'site_down' ? 'Repair the site, or undo that change.' : KINDS[kind].remedy}`,
          ) && !text.includes('docs/'),
          text,
        )
      }
    }),
    { numRuns: 60 },
  )
})

test.each([
  [{}, ''],
  [{ url: 'https://ns1.example.com/' }, 'https://ns1.example.com/#now'],
])('with the keys %j of control, a page links to "%s", and never to loopback', async (control, link) => {
  const [notification] = (await page((world) => Object.assign(world, { control }))).notifications
  expect(notification.link).toBe(link)
  for (const { compose } of [SLACK, MICROSOFT_TEAMS, EMAIL]) {
    const body = JSON.stringify(compose(notification, {}))
    expect(/Dashboard|OpenUrl|\|windrose/.test(body)).toBe(link !== '')
  }
})

test('Slack gets an escaped text', async () => {
  const { notifications } = await page((world) => (world.incidents[0].services[0].outages[0].reason = 'status 500 <b>'))
  expect(SLACK.compose(notifications[0])[0].text).toContain('status 500 &lt;b&gt;')
})

test.each([
  [
    'their clients have no address',
    (world) =>
      world.worsen('web', { moved: [{ to: 'iad' }], unserved: [{ clients: 'web', groups: ['ipv4 '], isCause: true }] }),
  ],
  [
    'that site has failed too',
    (world) => {
      world.worsen('web', { moved: [{ to: 'iad' }] })
      world.incidents = [...world.incidents, { ...world.incidents[0], site: 'iad' }]
    },
  ],
])('a page does not say where users go if %s', async (_, prepare) => {
  const { notifications } = await page(prepare)
  expect(notifications[0].text).not.toContain('Its users')
})
