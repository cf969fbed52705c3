import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '@windrose/config'
import { formatRr } from '@windrose/dns'
import { zoneRecords } from '@windrose/zone'
import { findLostNames, warnOfLostNames } from './copy-zones.ts'
import { freezeZone, frozenRecords } from './freeze-zone.ts'

test('a steered name gets all addresses of its service, or its CNAME where that is allowed', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-frozen-'))
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `
sites: { fra: { country: DE }, iad: { country: US } }
services:
  web:
    policy: nearest
    ttl: 20s
    on_all_down: sorry
    pools: { fra: [192.0.2.1, { address: 192.0.2.2, weight: 0 }], iad: [192.0.2.3, "2001:db8::3"] }
  sorry: { policy: nearest, pools: { fra: [192.0.2.9] } }
  both: { policy: failover, pools: { fra: { service: web }, iad: [192.0.2.4, 192.0.2.3] } }
  cdn: { policy: weighted, pools: { fra: [{ cname: a.example.net, weight: 1 }], iad: [{ cname: b.example.net, weight: 2 }] } }
  apex: { policy: nearest, pools: { fra: [{ alias: c.example.net }] } }
zones:
  example.org:
    records: zone
    steer: { "@": apex, www: web, "*.app": both, cdn: cdn, flat: apex, who: whoami }
    secondaries: { allow: [192.0.2.0/24] }
`,
  )
  writeFileSync(join(folder, 'zone'), '$TTL 60\n@ SOA ns1 h 1 2 3 6w 5\n@ NS ns1\nns1 A 192.0.2.53\nwww TXT text\n')
  try {
    const { configuration, zones, problems } = await readConfiguration(join(folder, 'windrose.yaml'))
    expect(problems.filter(({ severity }) => severity === 'error')).toEqual([])
    const { services } = configuration!
    const added = frozenRecords(zones[0]!, services)
    expect(freezeZone(zones[0]!, added)).toMatchObject({ steered: [], records: zones[0]!.records + added.length })
    expect(added.map(formatRr)).toEqual([
      'www.example.org. 20 IN A 192.0.2.1',
      'www.example.org. 20 IN A 192.0.2.3',
      'www.example.org. 20 IN AAAA 2001:db8::3',
      '*.app.example.org. 30 IN A 192.0.2.1',
      '*.app.example.org. 30 IN A 192.0.2.3',
      '*.app.example.org. 30 IN AAAA 2001:db8::3',
      '*.app.example.org. 30 IN A 192.0.2.4',
      'cdn.example.org. 30 IN CNAME b.example.net.',
      'flat.example.org. 30 IN CNAME c.example.net.',
    ])
    const withAddresses = frozenRecords(zones[0]!, services, (key) =>
      key === 'addresses apex' ? [Uint8Array.of(192, 0, 2, 7)] : [],
    )
    expect(withAddresses.map(formatRr)).toEqual(['example.org. 30 IN A 192.0.2.7', ...added.map(formatRr)])
    const expireOf = (isSigned) =>
      formatRr([...zoneRecords(freezeZone({ ...zones[0], isSigned }, []))].find(({ rtype }) => rtype === 6))
        .split(' ')
        .at(-2)
    expect([false, true].map(expireOf)).toEqual(['3628800', '1036800'])
    expect(warnOfLostNames(zones, services)).toEqual([])
    const warnings = findLostNames(zones[0]!, services).map(({ position, message }) => [position.line, message])
    expect(warnings).toEqual([[16, expect.stringMatching(/no address for example\.org\.:/)]])
  } finally {
    rmSync(folder, { recursive: true })
  }
})
