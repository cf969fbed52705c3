import { CLIENTS } from './outcome.ts'
import { reportScenes } from './report-scenes.ts'
import { SCENES, WATCH_S } from './scenes.ts'

/** Every client asks once a second from 10 s before the event. `siteAt` may name another result than `fra`, or `absent`. */
function report(siteAt = () => 'fra', busyShare = 0.5, at = 0) {
  const outcomes = SCENES.flatMap((scene) => {
    const requests = CLIENTS.flatMap((client) =>
      Array.from({ length: WATCH_S + 15 }, (_, i) => i - 10).map((second) => {
        return {
          client,
          beganAt: 1000 * second,
          endedAt: 1000 * (second + 1),
          site: siteAt(scene.title, client, second),
        }
      }),
    )
    return [true, false].map((hasHttp2) => ({
      scene,
      hasHttp2,
      at,
      requests: requests.filter(({ site }) => site !== 'absent'),
    }))
  })
  return reportScenes([{ outcomes, busyShare }], 'versions')
}

const only = (title, client, result) => (scene, name, second) =>
  scene === title && name === client ? result(second) : 'fra'
const rowOf = ({ rows }, title) =>
  rows
    .find(([heading]) => heading === title)
    .slice(1)
    .map((cell) => /^(\w+) \/ \1$/.exec(cell)[1])

test('the report counts the seconds of the requests that fail after the event, and misses a goal by them', () => {
  const section = report(
    only('calm', 'Go', (second) => (second === -5 || (second >= 0 && second < 7) ? undefined : 'fra')),
  )
  expect(rowOf(section, 'calm')).toEqual(['0', '0', '7', '0', '0', '0', '0'])
  expect(section.goals.filter(({ value, max }) => value > max)).toMatchObject([
    { what: 'calm: the worst trial', value: 7 },
  ])
  expect(section.flaw).toBeUndefined()
})

test('a client that still fails at the end has lost "all"', () => {
  expect(rowOf(report(only('calm', 'Java', (second) => (second < 9 ? 'fra' : undefined))), 'calm')[3]).toBe('all')
})

test('a client keeps an address from its first request to the end of its last one at the drained site', () => {
  const { title } = SCENES.at(-1)
  expect(rowOf(report(only(title, 'Chromium', (second) => (second < 50 ? 'fra' : 'iad'))), title)[0]).toBe('60')
})

test.each([
  ['has stopped asking', (second) => (second < 100 ? 'fra' : 'absent')],
  ['was at the other site', () => 'iad'],
  ['began after the event', (second) => (second < 0 ? 'absent' : 'fra')],
])('a run does not count if a client %s', (_, result) => {
  expect(report(only('calm', 'Firefox', result)).flaw).toContain('Firefox did not ask')
})

test('a run counts although the event cuts off a request', () => {
  const cutOff = only('the site refuses', 'Firefox', (second) => (second === 0 ? undefined : 'fra'))
  expect(report(cutOff, 0.5, 2).flaw).toBeUndefined()
})

test('a run does not count on a machine without idle time', () => {
  expect(report(undefined, 0.95).flaw).toContain('no idle time')
})
