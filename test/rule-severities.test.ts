import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { KINDS, PROBLEM_KINDS } from '@windrose/api'
import { parse } from 'yaml'
import { ROOT } from './source-files.ts'

const RULES = parse(readFileSync(join(ROOT, 'deploy/prometheus/windrose.rules.yml'), 'utf8')).groups.flatMap(
  ({ rules }) => rules,
)

/** Notes and incidents are not in `windrose_problems`, so their rules read other metrics. */
const OWN_RULES = {
  site_down: 'WindroseSiteDown',
  credential_expires: 'WindroseCredentialExpires',
  deploy_abandoned: 'WindroseDeployAbandoned',
  path_broken: 'WindroseWitnessesDisagree',
  endpoint_unreliable: 'WindroseEndpointAvoided',
  endpoint_stays_down: 'WindroseEndpointDown',
}

function readSelector({ expr }) {
  const [, operator, names] = /windrose_problems\{kind(=~|!~|=)"([^"]*)"\}/.exec(expr) ?? []
  return { isNegated: operator === '!~', kinds: names?.split('|') ?? [] }
}

function firesFor(rule, kind) {
  const { isNegated, kinds } = readSelector(rule)
  return PROBLEM_KINDS.includes(kind) ? kinds.includes(kind) !== isNegated : rule.alert === OWN_RULES[kind]
}

test.each(Object.entries(KINDS))(
  'the Prometheus rules give %s the severity in the table of kinds',
  (kind, { rule }) => {
    const severities = RULES.filter((one) => firesFor(one, kind)).map(({ labels }) => labels.severity)
    expect(severities).toEqual(rule === 'none' ? [] : [rule])
  },
)

test('the Prometheus rules name only kinds of problem that exist', () => {
  const named = RULES.flatMap((rule) => readSelector(rule).kinds)
  expect(named.filter((kind) => !PROBLEM_KINDS.includes(kind))).toEqual([])
})
