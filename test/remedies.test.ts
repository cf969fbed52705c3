import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PROBLEM_KINDS, KINDS as TABLE } from '@windrose/api'
import { parse } from 'yaml'
import { ALERTMANAGER } from '../packages/monitoring/src/notifications/formats/alertmanager.ts'
import type { NoticeMessage } from '../packages/monitoring/src/notifications/formats/format.ts'
import { ROOT } from './source-files.ts'

const GUIDE = read('docs/how-to/troubleshooting.md')

/** The sections whose heading is a kind. */
const SECTIONS = GUIDE.split(/^(?=#{1,3} )/m).flatMap((text) => {
  const name = /^### `(\w+)`\n/.exec(text)?.[1]
  return name === undefined ? [] : { name, text }
})

/** The alerts that belong to no kind have a row: the name with its anchor, what to do, and when it clears. */
const ROWS = GUIDE.match(/(?<=^\| <a id="\w+"><\/a>`)\w+(?=` \| .+ \| .+ \|$)/gm)

/** Causes have no list in the source. */
const CAUSES = read('packages/monitoring/src/status/find-causes.ts').match(/(?<=^ +kind: ')\w+/gm) ?? []
const SENT = Object.keys(TABLE).filter((kind) => TABLE[kind].sentTo !== 'none')
const KINDS = [...new Set([...PROBLEM_KINDS, ...SENT, ...CAUSES])]

const RULES: readonly string[] = parse(read('deploy/prometheus/windrose.rules.yml')).groups.flatMap(({ rules }) =>
  rules.flatMap(({ alert }) => alert ?? []),
)
const ALERTS = [...RULES, ...[...SENT, 'test'].map(alertnameOf)]

test('the troubleshooting guide has one section for each kind of problem, page and cause, and none for other kinds', () => {
  const names = SECTIONS.map(({ name }) => name)
  expect(names.sort()).toEqual([...KINDS].sort())
})

test('the section of each kind says what to do, and when it clears', () => {
  const lacking = SECTIONS.filter(({ text }) => !/^\*\*What to do:\*\* \S.*^It clears\s\S/ms.test(text))
  expect(lacking.map(({ name }) => name)).toEqual([])
})

test('the section of each kind has the alertname that Alertmanager gets for it', () => {
  const lacking = SENT.filter(
    (kind) => !SECTIONS.some(({ name, text }) => name === kind && alertsOf(text).includes(alertnameOf(kind))),
  )
  expect(lacking).toEqual([])
})

test('each alert has a row of its own, or is listed in the section of its kind', () => {
  const covered = [...ROWS, ...SECTIONS.flatMap(({ text }) => alertsOf(text))]
  expect(ALERTS.filter((alert) => !covered.includes(alert))).toEqual([])
})

test('the troubleshooting guide names no alert that does not exist', () => {
  expect(GUIDE.match(/Windrose\w+/g)!.filter((alert) => !ALERTS.includes(alert))).toEqual([])
})

function read(file: string): string {
  return readFileSync(join(ROOT, file), 'utf8')
}

/** The list at the end of a section. A link to another section does not count. */
function alertsOf(section: string): readonly string[] {
  return section.split(/\sAlerts?:\s/)[1]?.match(/Windrose\w+/g) ?? []
}

function alertnameOf(kind: string): string {
  const message = { kind, subject: '', update: 0, incident: { upAt: null } } as NoticeMessage
  const [alerts] = ALERTMANAGER.compose(message, { target: {}, tickets: [], ourTime: 0 })
  return (alerts as { labels: { alertname: string } }[])[0]!.labels.alertname
}
