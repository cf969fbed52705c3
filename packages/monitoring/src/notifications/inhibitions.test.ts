import { INHIBITIONS } from '@windrose/fleet'
import { HOOK, problemOf, SECOND, World } from '../testing/paging-world.ts'

const PAIRS = INHIBITIONS.flatMap((rule) =>
  rule.sources.flatMap((source) => rule.targets.map((target) => ({ ...rule, source, target }))),
).filter(({ source }) => source !== 'site_down:flapping' && source !== 'unreliable')

/** A problem that a name of the table matches. It has `value` in all that a rule may compare. */
function describeProblem(matcher, value, subject) {
  const [kind, state = kind === 'answers_failing' ? 'no_address' : 'partial'] = matcher.split(':')
  const impact = {
    kind: state === 'unreliable' ? 'partial' : state,
    isUnreliable: state === 'unreliable',
    service: value,
    clients: value,
    family: 'ipv4 ',
    key: `${subject}${value}`,
  }
  const about = { services: [value], zones: [value], site: subject }
  return problemOf(kind, value, { subject, about, labels: { pool: [`${value}/fra`], address: [value] }, impact })
}

async function isSent(
  { source, target, isForPeople },
  value,
  { pageAfterMs = isForPeople ? SECOND : 0, afterSeconds = 40 } = {},
) {
  const world = Object.assign(new World(), { alive: ['ns1'], target: { ...HOOK, problems: 'ticket', pageAfterMs } })
  world.problems = [describeProblem(source, 'web', 'a')]
  await world.pass(afterSeconds)
  expect(world.notifications).toHaveLength(1)
  world.problems = [...world.problems, describeProblem(target, value, 'b')]
  await world.pass(target === 'endpoint_stays_down' ? 3700 : target === 'path_broken' ? 1000 : 100)
  return world.notifications.length === 2
}

test.each(PAIRS)('$source inhibits $target with the same $equal, and no other', async (pair) => {
  expect([await isSent(pair, 'web'), await isSent(pair, 'api')]).toEqual([false, true])
})

const LIMITED = { source: 'requests_failing', target: 'pool_unreliable' }

test('a page that is older than 15 minutes hides no new problem of another kind', async () => {
  expect(await isSent(LIMITED, 'web', { afterSeconds: 1000 })).toBe(true)
})

test('a receiver without page_after gets the failure of a pool that it knows to be unreliable', async () => {
  expect(await isSent({ source: 'pool_unreliable', target: 'site_down:down' }, 'web')).toBe(true)
})

test('a page that was not delivered inhibits nothing', async () => {
  const world = Object.assign(new World(), { alive: ['ns1'], doubted: ['site_down'] })
  world.problems = [describeProblem('site_down:no_address', 'web', 'a'), describeProblem('answers_failing', 'web', '')]
  await world.pass(4)
  expect(world.received).toEqual(['ns1: answers_failing down'])
})
