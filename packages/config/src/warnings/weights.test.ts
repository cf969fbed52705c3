import { listProblems, ZONE_FILE } from '../testing/written-configuration.ts'

const CANARY = 'fra: [{ address: 192.0.2.1, weight: 95 }, { address: 192.0.2.2, weight: 5 }], iad: [192.0.2.3]'
const BY_SITE = 'fra: [{ address: 192.0.2.1, weight: 9 }], iad: [192.0.2.3]'
const MANY = 'fra: [{ address: 192.0.2.1, weight: 2 }, 192.0.2.2, 192.0.2.4, 192.0.2.5], iad: [192.0.2.3]'

function warningsOf(keys, pools) {
  return listProblems({
    'windrose.yaml': `sites: { fra: { country: DE }, iad: { country: US } }
services: { web: { ${keys}, pools: { ${pools} } } }
zones: { example.org: { records: org.zone, steer: { www: web } } }
`,
    'org.zone': ZONE_FILE,
  })
}

test.each([
  ['policy: all', CANARY, 'write weighted in place of all'],
  ['policy: [nearest, weighted], answers: 2', CANARY, 'write answers: 1'],
  ['policy: [nearest, consistent], min_answers: 2', CANARY, 'remove min_answers'],
  ['policy: { failover: [[fra, iad]] }, answers: all', BY_SITE, 'write answers: 1'],
  ['policy: nearest, answers: 3', MANY, 'write answers: 1'],
])('weights that only order an answer are a warning with %s and %s', async (keys, pools, advice) => {
  expect(await warningsOf(keys, pools)).toMatch(
    new RegExp(`only order an answer.*192.0.2.1 gets no more.*${advice}`, 's'),
  )
})

test.each([
  ['policy: nearest', CANARY],
  ['policy: [nearest, weighted]', CANARY],
  ['policy: [nearest, consistent]', CANARY],
  ['policy: [nearest, round_robin], answers: 2', CANARY],
  ['policy: nearest, answers: 1', CANARY],
  ['policy: nearest, distinct_by: site', CANARY],
  ['policy: nearest', BY_SITE],
  ['policy: nearest, answers: 2', MANY],
  ['policy: nearest', CANARY.replace('weight: 5', 'weight: 0')],
  ['policy: nearest', CANARY.replace('weight: 5', 'standby: on')],
  ['policy: nearest', CANARY.replace('address: 192.0.2.2', 'cname: cdn.example.net')],
])('weights that hold, or that split nothing, are no warning with %s and %s', async (keys, pools) => {
  expect(await warningsOf(keys, pools)).toBe('')
})
