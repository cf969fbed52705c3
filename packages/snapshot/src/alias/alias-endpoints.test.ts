import { formatName, nameKey, readName } from '@windrose/dns'
import { evaluateRule, TargetState } from '@windrose/health'
import { formatAddress, readAddress } from '@windrose/ip'
import { matchesOverride } from '@windrose/overrides'
import { DOWN, decide, FULL_DRAIN, plainHealth, setHealth, UNPLACED, UP, Verdict } from '@windrose/steering'
import { linkZones } from '@windrose/zone'
import { readWritten } from '../../../config/src/testing/written-configuration.ts'
import { countComparable } from '../../../fleet/src/table/comparable-cells.ts'
import { createTable } from '../../../fleet/src/table/table.ts'
import { mergeEndpoints } from '../merge-endpoints.ts'
import { AliasEndpoints } from './alias-endpoints.ts'

const ALIAS = 'web/ams/group.example.'

/** Returns a function that gives the alias new addresses. */
async function open({ policy = 'failover', checks = '[h]', alias = '', more = '' } = {}) {
  const { configuration, problems } = await readWritten(`sites: { ams: { country: NL }, ord: { country: US } }
checks: { h: { type: http }, t: { type: tcp, port: 22 } }
services:
  web: { policy: ${policy}, checks: ${checks}, pools: { ams: [{ alias: group.example${alias} }], ord: [198.51.100.1, "2001:db8::9"] } }
${more}`)
  expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
  const aliases = new AliasEndpoints(configuration)
  let merged: ReturnType<typeof mergeEndpoints> | undefined
  return (addresses, verdictOf, { hasOthersUp = true, now = 0, drain } = {}) => {
    const table = verdictOf && createTable(merged.configuration)
    for (const { endpoint } of table ? merged.configuration.endpoints : []) {
      const isUp = hasOthersUp || endpoint.kind !== 'ipv4'
      const cell = endpoint.addressOf ? plainHealth(verdictOf(endpoint.id)) : { ...(isUp ? UP : DOWN), drain }
      setHealth(table.health, endpoint.index, cell)
    }
    const health = table && {
      index: { configuration: merged.configuration, table, maps: [] },
      rows: merged.placement.rows,
      now,
    }
    const known = { ipv4: addresses.map((text) => readAddress(text)), ipv6: [], ttl: 7 }
    const resolved = new Map([[nameKey(readName('group.example.')), known]])
    merged = mergeEndpoints(configuration, [], aliases.expand(linkZones([]), resolved, health), merged)
    return merged.configuration
  }
}

function answer(configuration, down = [], family = 'ipv4') {
  const { health } = createTable(configuration)
  for (const { endpoint } of configuration.endpoints) {
    const isDown = down.some((address) => endpoint.id.endsWith(address))
    setHealth(health, endpoint.index, isDown ? DOWN : UP)
  }
  const { variants, ttl } = decide(configuration.services[0], family, UNPLACED, health)
  const format = ({ kind, target }) => (kind === 'name' ? formatName(target) : formatAddress(target))
  return { ttl, answers: variants.map(({ endpoints, share }) => `${endpoints.map(format)} ${share}`).sort() }
}

test('an alias is answered with its addresses that are up, for at most their TTL', async () => {
  const served = (await open())(['192.0.2.1', '192.0.2.2', '192.0.2.3'])
  expect(answer(served, ['192.0.2.2'])).toEqual({ ttl: 7, answers: ['192.0.2.1,192.0.2.3 1'] })
  expect(answer(served, ['192.0.2.1', '192.0.2.2', '192.0.2.3']).answers).toEqual(['198.51.100.1 1'])
})

test('an alias keeps its share, however many addresses it has', async () => {
  const served = (await open({ policy: 'weighted' }))(['192.0.2.1', '192.0.2.2'])
  expect(answer(served).answers).toEqual(['192.0.2.1,192.0.2.2 0.5', '198.51.100.1 0.5'])
})

test('an alias itself answers for a family in which it has no address', async () => {
  expect(answer((await open())(['192.0.2.1']), [], 'ipv6').answers).toEqual(['group.example. 1'])
})

test('each address of an alias is probed under the name of the alias, and the name alone is not', async () => {
  const { probeTargets } = (await open())(['192.0.2.1', '192.0.2.2'])
  const ofAlias = probeTargets.filter(({ address }) => address === 'group.example')
  expect(ofAlias.map(({ connectTo }) => connectTo)).toEqual(['192.0.2.1', '192.0.2.2'])
})

test('all addresses of an alias with a check_address share one probe', async () => {
  const { probeTargets } = (await open({ alias: ', check_address: 10.0.0.5' }))(['192.0.2.1', '192.0.2.2'])
  expect(probeTargets.filter(({ address }) => address === 'group.example')).toMatchObject([{ connectTo: '10.0.0.5' }])
})

test('a check_address that is not an IP address is refused', async () => {
  const { problems } = await readWritten(`sites: { ams: { country: NL } }
services: { web: { policy: failover, pools: { ams: [{ address: 192.0.2.1, check_address: "10.0.0.5:80" }] } } }
`)
  expect(problems).toContainEqual(
    expect.objectContaining({ severity: 'error', message: expect.stringContaining('"10.0.0.5:80" is not an address') }),
  )
})

test('an alias is up while one address is, even if a critical check of another fails', async () => {
  const { endpoints } = (await open({ checks: '{ any: [{ check: h, critical: true }, t] }' }))([
    '192.0.2.1',
    '192.0.2.2',
  ])
  const [alias, , , first, second] = endpoints
  const evaluate = (...down) =>
    evaluateRule(alias.rule, ({ target }) => (down.includes(target) ? TargetState.down : TargetState.up))
  expect([evaluate(first.targets[0]), evaluate(first.targets[0], second.targets[0])]).toEqual([
    TargetState.up,
    TargetState.down,
  ])
})

test('an alias without an address is down, even without checks', async () => {
  const [{ rule, endpoint }] = (await open({ checks: '[]' }))([]).endpoints
  expect([evaluateRule(rule, () => TargetState.up), endpoint.weight]).toEqual([TargetState.down, 0])
})

test('an override of an alias covers its addresses, and one of an address only that', async () => {
  const ids = (await open())(['192.0.2.1', '192.0.2.2']).endpoints.map(({ endpoint }) => endpoint.id)
  const covered = (endpoint) =>
    ids.filter((id) => matchesOverride({ kind: 'endpoint', service: 'web', site: 'ams', endpoint }, id))
  expect(covered('group.example.')).toEqual([ALIAS, `${ALIAS}/192.0.2.1`, `${ALIAS}/192.0.2.2`])
  expect(covered('group.example./192.0.2.2')).toEqual([`${ALIAS}/192.0.2.2`])
})

test.each([Verdict.up, Verdict.down])(
  'a replaced address stays until its successor has the verdict %d',
  async (verdict) => {
    const resolve = await open()
    const addresses = ({ endpoints }) =>
      endpoints
        .slice(3)
        .map(({ endpoint }) => formatAddress(endpoint.target))
        .sort()
    const seeing = (ofNew) => (id) => (id.endsWith('.1') ? Verdict.up : ofNew)
    resolve(['192.0.2.1'])
    expect(addresses(resolve(['192.0.2.2'], seeing(Verdict.unknown)))).toEqual(['192.0.2.1', '192.0.2.2'])
    expect(addresses(resolve(['192.0.2.2'], seeing(verdict)))).toEqual(['192.0.2.2'])
  },
)

describe.each([
  ['has no address', []],
  ['has only a dead address', ['192.0.2.2']],
])('when a name %s', (_, present) => {
  const DAY = 86_400_000
  const isOldUp = (id) => (id.endsWith('.1') ? Verdict.up : Verdict.down)
  const hasOld = ({ endpoints }) => endpoints.some(({ endpoint }) => endpoint.id.endsWith('/192.0.2.1'))

  test('an old address that is up is the last resort of its service, for a day', async () => {
    const resolve = await open()
    resolve(['192.0.2.1', ...present])
    const kept = [5, DAY, DAY + 5].map((now) => hasOld(resolve(present, isOldUp, { hasOthersUp: false, now })))
    expect(kept).toEqual([true, true, false])
  })

  test.each([
    ['the other endpoints are drained', '', FULL_DRAIN],
    [
      'the clients of another service can use only its pool',
      '  outer: { policy: failover, pools: { ams: { service: web/ams } } }',
      undefined,
    ],
  ])('an old address stays if %s', async (_, more, drain) => {
    const resolve = await open({ more })
    resolve(['192.0.2.1', ...present])
    expect(hasOld(resolve(present, isOldUp, { drain }))).toBe(true)
  })

  test('a last resort outlasts each failure of less than five minutes', async () => {
    const resolve = await open()
    resolve(['192.0.2.1', ...present])
    const kept = [0, 1, 300, 301, 302, 601, 602].map((seconds) => {
      const verdictOf = [0, 301].includes(seconds) ? isOldUp : () => Verdict.down
      return hasOld(resolve(present, verdictOf, { hasOthersUp: false, now: 1000 * seconds }))
    })
    expect(kept).toEqual([true, true, true, true, true, true, false])
  })

  test('other addresses that come and fail do not make that day longer', async () => {
    const resolve = await open()
    resolve(['192.0.2.1', ...present])
    resolve(present, isOldUp, { hasOthersUp: false, now: 0 })
    resolve(['192.0.2.3'], (id) => (id.endsWith('.1') ? Verdict.up : Verdict.unknown), { hasOthersUp: false, now: 5 })
    expect(hasOld(resolve(['192.0.2.3'], isOldUp, { hasOthersUp: false, now: DAY }))).toBe(false)
  })

  test.each([
    ['it is down', () => Verdict.down, false],
    ['another endpoint is up', isOldUp, true],
  ])('an old address leaves if %s', async (_, verdictOf, hasOthersUp) => {
    const resolve = await open()
    resolve(['192.0.2.1', ...present])
    expect(hasOld(resolve(present, verdictOf, { hasOthersUp }))).toBe(false)
  })
})

test('servers that resolve an alias to different addresses compare the same verdicts', async () => {
  const resolve = await open()
  const cells = (configuration) => countComparable(configuration.endpoints)
  expect(cells(resolve(['192.0.2.1']))).toEqual(cells(resolve(['192.0.2.2', '192.0.2.3'])))
})
