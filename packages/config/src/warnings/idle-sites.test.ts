import { listProblems, readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const FRA = '{ at: [50.04, 8.56] }'
const SHARING = '{ nearest: { tolerance: 50km } }'

function filesOf(policy, { fra2 = FRA, iad = '{ at: [38.94, -77.46] }', weight = 1 } = {}) {
  return {
    'windrose.yaml': `sites: { fra1: ${FRA}, fra2: ${fra2}, iad: ${iad} }
services:
  web:
    policy: ${policy}
    pools:
      iad: [192.0.2.3]
      fra2: [{ address: 192.0.2.2, weight: ${weight} }]
      fra1: [192.0.2.1]
zones: { example.org: { records: org.zone, steer: { www: web } } }
`,
    'org.zone': ZONE_FILE,
  }
}

const stepOf = async (...args) => (await readWritten(filesOf(...args))).configuration.services[0].steps[0]

test.each(['nearest', '[nearest, weighted]', '[{ failover: [[fra1, fra2], iad] }, nearest]'])(
  'with the policy %s, a site at the point of an earlier one gets one warning at its pool',
  async (policy) => {
    const { configuration, problems } = await readWritten(filesOf(policy))
    expect(configuration).toBeDefined()
    expect(problems).toMatchObject([
      {
        severity: 'warning',
        position: { line: 7 },
        message: expect.stringContaining('"fra2" is nobody\'s nearest site: it is at the same point as "fra1"'),
        hint: expect.stringContaining(SHARING),
      },
    ])
  },
)

test.each([
  SHARING,
  `[${SHARING}, failover]`,
  '[{ failover: [[fra1, iad], fra2] }, nearest]',
  '{ nearest: { bias: { fra2: 10 } } }',
  'weighted',
])('with the policy %s, two sites at one point get no warning', async (policy) => {
  expect(await listProblems(filesOf(policy))).toBe('')
})

test('the warning that the geo data cannot tell two sites apart ends with a tolerance that covers both', async () => {
  const near = { fra2: '{ at: [50.11, 8.74] }' }
  expect(await listProblems(filesOf('nearest', near))).toContain('is 15 km from "fra1"')
  expect(await listProblems(filesOf('{ nearest: { tolerance: 10km } }', near))).toContain('is 15 km from "fra1"')
  expect(await listProblems(filesOf(SHARING, near))).toBe('')
})

test('weights split the clients of neighbours, unless the policy asks for all addresses', async () => {
  expect(await listProblems(filesOf(`[${SHARING}, all]`, { weight: 3 }))).toContain(
    'the weights at fra2, fra1 only order an answer',
  )
  expect(await listProblems(filesOf(SHARING, { weight: 3 }))).toBe('')
})

test('a tolerance joins the sites within it, also through a site between them', async () => {
  const sorted = ({ neighbours }) => neighbours.map((group) => [...group].sort())
  expect(sorted(await stepOf(SHARING))).toEqual([[0, 1]])
  const chain = { iad: '{ at: [50.84, 8.56] }', fra2: '{ at: [50.44, 8.56] }' }
  expect(sorted(await stepOf(SHARING, chain))).toEqual([[0, 1, 2]])
  expect(await stepOf('{ nearest: { tolerance: 40km } }', chain)).toEqual({ kind: 'nearest' })
})

test.each(['10ms', '50', '0km'])('the tolerance %s of nearest is refused with an example', async (tolerance) => {
  expect(await listProblems(filesOf(`{ nearest: { tolerance: ${tolerance} } }`))).toMatch(
    /:4:\d+: .*expected a distance in kilometres.*for example 50km/s,
  )
})
