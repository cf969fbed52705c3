import { groupServices, SERVICE_STATES } from './group-services.ts'

/** Each service has two endpoints at fra and a healthy one at iad. `upAtFra` says how many of the two are up. */
function rowsOf(upAtFra: readonly number[], problems = []): readonly string[] {
  const listed = upAtFra.map((up, i) => ({
    service: `s${i}`,
    sites: [
      { site: 'fra', up },
      { site: 'iad', up: 1 },
    ],
  }))
  const services = upAtFra.map((up, i) => ({ name: `s${i}`, policy: [], endpoints: { up: up + 1, total: 3 } }))
  return groupServices(listed, { services, problems, notes: [] }).map(({ state, members, endpoints, harm }) =>
    `${SERVICE_STATES[state]}: ${members.map(({ service }) => service)} ${endpoints.up}/${endpoints.total} ${harm}`.trim(),
  )
}

test('services in the same situation share a row, and one with a dead fence comes first', () => {
  const fence = { kind: 'service_unhealthy', subject: 's8 in continent:EU', service: 's8' }
  expect(rowsOf([2, 2, 2, 2, 1, 0, 0, 0, 0], [fence])).toEqual([
    'Users may get errors: s8 1/3 no healthy address for s8 in continent:EU',
    'A site is out of service: s5,s6,s7 3/9',
    'Some endpoints are not up: s4 2/3',
    'Healthy: s0,s1,s2,s3 12/12',
  ])
})

test('a few services have a row each', () => {
  expect(rowsOf([2, 2])).toEqual(['Healthy: s0 3/3', 'Healthy: s1 3/3'])
})

test('a service that answers with a failing address is not listed as healthy', () => {
  const services = [{ name: 'web', policy: [], endpoints: { up: 1, down: 0, total: 1 } }]
  const notes = [{ kind: 'failing_addresses', service: 'web' }]
  const [{ state }] = groupServices([{ service: 'web', sites: [{ site: 'fra', up: 1 }] }], {
    services,
    problems: [],
    notes,
  })
  expect(SERVICE_STATES[state]).toBe('Users may get errors')
})

test('a service whose requests fail comes first, although all its endpoints are up', () => {
  const failing = { kind: 'requests_failing', level: 'error', subject: 's1' }
  expect(rowsOf([0, 2], [failing])[0]).toBe('Users may get errors: s1 3/3 some requests fail')
})
