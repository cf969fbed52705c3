import { PART_UPGRADES } from './part-upgrades.ts'

const upgrade = (part, body) => PART_UPGRADES[part].reduce((before, next) => next(before), structuredClone(body))

describe.each([
  [{ type: 'http with proxy_protocol', proxyProtocol: 'v2' }, { type: 'http' }],
  [{ type: 'http with proxy_protocol with passive_when', passiveWhen: { status: [429] } }, { type: 'http' }],
  [{ type: 'tcp using passive_when', passiveWhen: { body: 'replica' } }, { type: 'tcp' }],
  [
    { type: 'tcp', fall: 5, fastIntervalMs: 2500, ownTiming: { fall: 3, fastIntervalMs: 200 } },
    { fall: 3, fastIntervalMs: 200, ownTiming: undefined },
  ],
  [{ type: 'tcp', fall: 3 }, {}],
])('the check %j of 0.7.0', (check, changes) => {
  const plain = { ...check, ...changes }

  test('becomes a plain one in both forms of the part checks', () => {
    const expected = { list: 'hash', targets: [{ id: 'a', check: 0 }], checks: [plain] }
    expect(upgrade('checks', { list: 'hash', targets: [{ id: 'a', check }] })).toEqual(expected)
    expect(upgrade('checks', { ...expected, checks: [check] })).toEqual(expected)
  })

  test('becomes a plain one among the targets of sources', () => {
    const others = [
      [8, 'a', ['192.0.2.1', 'ipv4', '#1']],
      [9, 'gone'],
    ]
    expect(upgrade('wantsf', [7, [7, '#1', check], ...others])).toEqual([7, [7, '#1', plain], ...others])
  })
})

test('a reading with standby endpoints is replaced by its whole form', () => {
  const first = { digest: 'first' }
  const whole = { digest: 'all', endpoints: [{ address: '192.0.2.1', standby: true }] }
  expect(upgrade('readings', { a: { ...first, whole }, b: first })).toEqual({ a: whole, b: first })
})

test('the drain of one alert of 0.2.0 gets that alert, and other overrides stay as they are', () => {
  const single = { id: `alert-0af3-${(1000).toString(36)}-1`, reason: 'alert DiskFull: at 99 %: sda', expiresAt: 9000 }
  const others = [
    { ...single, id: '0000000007' },
    { ...single, alerts: { version: 3 } },
  ]
  const firing = [{ key: '0af3', start: 1000, joined: 0, until: 9000, name: 'DiskFull' }]
  expect(upgrade('overrides', { made: [single, ...others], cleared: [] })).toEqual({
    made: [{ ...single, alerts: { version: 0, replaces: [], firing, resolved: [] } }, ...others],
    cleared: [],
  })
})

describe('the list of a source', () => {
  const endpoints = [{ address: '192.0.2.1' }]
  const old = { service: 'web', site: 'fra', source: 'asg', endpoints, at: 5, server: 'fra/ns1', author: 'ci' }
  const today = { ...old, writtenAt: 4, since: [3] }
  const held = { address: '192.0.2.2', heldUntil: 9 }
  const timed = { address: '192.0.2.3', ttl: 60 }
  const time = '2026-01-02T03:04:05.678Z'

  test.each([
    ['gets the times that 0.2.0 did not write', old, { writtenAt: 5, since: [0] }],
    [
      'gets its content from the author',
      { ...today, author: `a of b.json of ${time}` },
      { content: { file: 'a of b.json', at: Date.parse(time) } },
    ],
    [
      'gets a TTL for each address of an UPDATE that has none',
      { ...today, source: 'update:fra', endpoints: [...endpoints, held, timed] },
      { endpoints: [{ address: '192.0.2.1', ttl: 3600 }, held, timed] },
    ],
    [
      'names its team if it is a site report of 0.4.0',
      { ...today, service: '*', author: 'ci (team shop)' },
      { service: '*:shop' },
    ],
    ['stays a site report of the platform', { ...today, service: '*' }, {}],
    ['stays as it is if 0.7.0 wrote it', today, {}],
  ])('%s', (_, list, changes) => {
    const upgraded = upgrade('listsa', [list])
    expect(upgraded).toEqual([{ ...list, ...changes }])
    expect(upgrade('listsa', upgraded)).toEqual(upgraded)
  })
})

test.each(
  [null, 7, 'text', [null, [], [1, 2, {}], { author: '', endpoints: [null], source: 'update:' }]].map((body) => [body]),
)('no upgrade throws for %j, as a body or inside one', (bad) => {
  for (const part of Object.keys(PART_UPGRADES))
    for (const body of [bad, { targets: bad, made: bad }, { targets: [], checks: bad }])
      expect(() => upgrade(part, body)).not.toThrow()
})
