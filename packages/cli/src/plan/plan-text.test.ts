import type { PlanBody } from '@windrose/api'
import { withForeignTexts } from '@windrose/terminal'
import { formatPlanMarkdown } from './plan-markdown.ts'
import { formatPlan, planSummary } from './plan-text.ts'
import { planFailures } from './plan-verb.ts'

const side = { file: 'a.yaml', revision: '1', verdicts: 'present' } as const
const EMPTY: PlanBody = {
  ...{ before: side, after: side, notes: [], seconds: 0, changed: false, failingChecks: 0, moved: 0, warnings: [] },
  ...{ names: [], checks: [], moves: [], loads: [], losses: [], records: [], settings: [] },
  ...{
    comparedAll: true,
    knowsMoves: true,
    namesGone: [],
    zonesGone: [],
    chains: [],
    sources: [],
    shifts: [],
    orphans: [],
  },
  leftOut: { names: 0, namesGone: 0, shifts: 0, orphans: 0, records: 0, settings: 0 },
}
const failures = [{ endpoint: 'web/fra/192.0.2.1', reason: 'status 404', isDownNow: false }]
const FULL: PlanBody = {
  ...EMPTY,
  changed: true,
  failingChecks: 1,
  moved: 0.25,
  namesGone: ['old.test.'],
  names: [{ name: 'old.test.', change: 'removed', service: 'web', serviceAfter: null, clients: [] }],
  checks: [
    { check: 'health', passed: 1, failed: 1, notRun: 0, whyNotRun: [], failures },
    { check: 'beat', passed: 0, failed: 0, notRun: 1, whyNotRun: ['a push check is not probed'], failures: [] },
  ],
  moves: [
    {
      ...{ service: 'web', serviceAfter: 'web', types: ['A'], by: 'queries', moved: 0.25 },
      before: [
        { site: 'iad', share: 0.75 },
        { site: 'fra', share: 0.25 },
      ],
      after: [{ site: 'iad', share: 1 }],
      moves: [{ from: 'fra', to: 'iad', share: 0.25 }],
      countries: [{ country: 'DE', share: 0.25 }],
    },
  ],
  loads: [
    { site: 'iad', unit: 'queries', before: 750, after: 1000, limit: 800 },
    { site: 'fra', unit: 'share', before: 0.25, after: 0, limit: null },
  ],
  losses: [{ of: 'iad', unserved: ['web'], isOverCapacity: false }],
  records: [{ name: 'mail.test.', type: 'A', before: ['60 192.0.2.25'], after: ['60 192.0.2.26'] }],
  settings: ['sites.sin added'],
}

test('a plan prints each kind of difference, the most dangerous first', () => {
  expect(formatPlan(FULL).split('\n').slice(1).join('\n')).toBe(`
Names
  - old.test. is no longer steered (was web)

Failing checks
  ! check health, 2 targets: 1 failed, 1 passed
      web/fra/192.0.2.1: status 404

Moves
  ~ web A: 25.0 % of recent queries move
      fra -> iad: 25.0 %
      most in DE 25.0 % (estimated by population)
      shares: fra 25.0 % -> 0 % and iad 75.0 % -> 100 %

Load
  ! iad: 750 -> 1,000 QPS, over the limit of 800
  ~ fra: 25.0 % -> 0 % of all answers

Losses that are no longer survived
  ! without iad: no healthy endpoint for web

Records
  ~ mail.test. A 60 192.0.2.25 -> 60 192.0.2.26

Checks
  ? check beat, 1 target: 1 not run (a push check is not probed)

Settings
  + sites.sin added

Plan: 1 name removed (old.test.); 1 probe failed; 1 check not run in full; 1 site over capacity; the loss of iad no longer survived; 25.0 % of the recent queries of web move.`)
  expect(formatPlan(EMPTY)).toMatch(/overrides\n\nNo changes\.$/)
})

test('a summary has at most 20 short lines, and counts the rest', () => {
  const summary = planSummary({ ...FULL, settings: Array(100).fill('x'.repeat(999)) })
  expect([summary.length, summary.at(-1), summary[18]!.length]).toEqual([20, 'and 90 more', 200])
})

test('orphans are in every form of a plan, but the summary, which all readers see, does not name tokens', () => {
  const orphans = [
    { kind: 'override', name: '1', message: 'the drain' },
    { kind: 'list', name: 'web/fra', message: 'the list' },
    { kind: 'token', name: 'ci', message: 'token "ci"' },
  ] as const
  const body = { ...EMPTY, changed: true, orphans }
  const headline =
    'Plan: 1 override orphaned; 1 pool with orphaned lists; 1 token orphaned; no clients move between sites.'
  expect(formatPlan(body)).toContain(`Orphans\n  ! the drain\n  ! the list\n  ! token "ci"\n\n${headline}`)
  expect(formatPlanMarkdown(body)).toContain('#### Orphans\n\n```diff\n! the drain\n! the list\n! token "ci"\n```')
  expect(planSummary(body)).toEqual([headline, '! the drain', '! the list'])
})

test('text of users cannot leave its code block in Markdown', () => {
  const markdown = formatPlanMarkdown(withForeignTexts({ ...EMPTY, changed: true, settings: ['a\n```\n@all <b>'] }))
  expect(markdown).toContain('````diff\n~ a\\n```\\n@all <b>\n````\n')
})

test('a plan fails if a probe failed, or it is over a limit, but not at the limit', () => {
  const passing = { ...FULL, failingChecks: 0 }
  expect(planFailures(FULL)).toEqual(['1 probe of new or changed checks failed'])
  expect(planFailures(passing, { failIfMoved: 0.25 })).toEqual([])
  expect(planFailures(passing, { failIfMoved: 0.05 })).toEqual([expect.stringContaining('allows 5.0 %')])
  expect(planFailures(passing, { failIfChanged: true })).toHaveLength(1)
  const chains = [{ zone: 'test.', change: 'unsigned', outcome: 'breaks', message: '' }] as const
  expect(planFailures({ ...EMPTY, chains })).toEqual(['the chain of trust of test. would break'])
  expect(planFailures(EMPTY, { failIfChanged: true, failIfMoved: 0 })).toEqual([])
})

test('a plan names all teams whose files have a removed site, also those whose warnings it leaves out', () => {
  const warningOf = (team, message = 'services.a.pools.sin: left out: the platform has no site "sin"') => ({
    file: `team:${team}/team.yaml`,
    line: 1,
    column: 1,
    message,
  })
  const warnings = [...[...'aaaaabcdef'].map((team) => warningOf(team)), warningOf('g', 'is not used')]
  expect(formatPlan({ ...EMPTY, warnings })).toContain('their next apply fails: a, b, c, d, e, f\n')
  expect(formatPlan({ ...EMPTY, warnings: warnings.slice(-1) })).not.toContain('teams')
})
