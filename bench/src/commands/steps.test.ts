import { VERB_GROUPS } from '../../../packages/cli/src/verbs/groups.ts'
import { sourcesOf } from '../../../test/source-files.ts'
import { HEALTHY_STEPS, NOT_TIMED, OFFLINE_STEPS, OUTAGE_STEPS, RECOVERED_STEPS } from './steps.ts'

const names = [...OFFLINE_STEPS, ...HEALTHY_STEPS, ...OUTAGE_STEPS, ...RECOVERED_STEPS].map(({ name }) => name)

test('the benchmark times each command, or says why it does not', () => {
  const leaves = ({ name, verbs }) => verbs?.flatMap(leaves).map((leaf) => `${name} ${leaf}`) ?? [name]
  const known = [...names, 'serve', ...Object.values(NOT_TIMED).flat()]
  const all = VERB_GROUPS.flatMap(({ verbs }) => verbs.flatMap(leaves))
  expect(all.length).toBeGreaterThan(60)
  const isKnown = (verb) =>
    known.some((name) => `${name.split(',')[0]} `.startsWith(`${verb} `) || verb.startsWith(`${name} `))
  expect(all.filter((verb) => !isKnown(verb))).toEqual([])
})

test('the benchmark times each route that the dashboard reads', () => {
  const text = sourcesOf('dashboard')
    .map(({ text }) => text)
    .join('\n')
  const routes = new Set([...text.matchAll(/'GET \/api\/v1\/([^']+)'/g)].map(([, path]) => `GET ${path}`))
  expect(routes.size).toBeGreaterThan(15)
  expect([...routes].filter((route) => !names.includes(route))).toEqual([])
})
