import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { KINDS, PROBLEM_KINDS } from '@windrose/api'
import { parse } from 'yaml'
import { ROOT } from './source-files.ts'

const RULES = parse(readFileSync(join(ROOT, 'deploy/prometheus/windrose.rules.yml'), 'utf8')).groups.flatMap(
  ({ rules }) => rules,
)

/** The rules of these kinds read metrics of their own. */
const OWN_RULES = {
  site_down: 'WindroseSiteDown',
  // A server that hears few vantages sends this page in place of `site_down`.
  isolated: 'WindroseSiteDown',
  credential_expires: 'WindroseCredentialExpires',
  deploy_abandoned: 'WindroseDeployAbandoned',
  path_broken: 'WindroseWitnessesDisagree',
  endpoint_unreliable: 'WindroseEndpointAvoided',
  endpoint_stays_down: 'WindroseEndpointDown',
}

function readSelector({ expr }) {
  const [, operator, names] = /windrose_(?:problems|notes)\{kind(=~|!~|=)"([^"]*)"\}/.exec(expr) ?? []
  return { isNegated: operator === '!~', kinds: names?.split('|') ?? [] }
}

function metricOf(kind) {
  return PROBLEM_KINDS.includes(kind) ? 'windrose_problems' : 'windrose_notes'
}

function firesFor(rule, kind) {
  const { isNegated, kinds } = readSelector(rule)
  if (kind in OWN_RULES) return rule.alert === OWN_RULES[kind]
  return rule.expr.includes(metricOf(kind)) && kinds.includes(kind) !== isNegated
}

test.each(Object.entries(KINDS))(
  'the Prometheus rules give %s the severity in the table of kinds',
  (kind, { severity }) => {
    const severities = RULES.filter((rule) => firesFor(rule, kind)).map(({ labels }) => labels.severity)
    expect(severities).toEqual(severity === 'none' ? [] : [severity])
  },
)

test('no annotation of the Prometheus rules names a file, which a phone could not open', () => {
  const texts = RULES.flatMap(({ annotations = {} }) => Object.values(annotations))
  expect(texts.filter((text) => /\w\/\w|\.md\b/.test(text))).toEqual([])
})

test('the Prometheus rules name only kinds of problem that exist', () => {
  const named = RULES.flatMap((rule) => readSelector(rule).kinds)
  expect(named.filter((kind) => !(kind in KINDS))).toEqual([])
})

test('the troubleshooting guide lists for each kind only rules with the severity of that kind', () => {
  const guide = readFileSync(join(ROOT, 'docs/how-to/troubleshooting.md'), 'utf8')
  const wrong = guide.split(/^(?=#{1,3} )/m).flatMap((section) => {
    const kind = /^### `(\w+)`\n/.exec(section)?.[1]
    const listed = section.split(/\sAlerts?:\s/)[1]?.match(/Windrose\w+/g) ?? []
    const rules = kind in KINDS ? RULES.filter(({ alert }) => listed.includes(alert)) : []
    return rules.flatMap(({ alert, labels }) => (labels.severity === KINDS[kind].severity ? [] : `${kind} ${alert}`))
  })
  expect(wrong).toEqual([])
})
