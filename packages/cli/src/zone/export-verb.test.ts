import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { printZone } from './export-verb.ts'

test('zone export warns of a steered name that the copy lacks, also if the zone has no secondaries', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-export-'))
  const written = jest.spyOn(process.stderr, 'write').mockReturnValue(true)
  jest.spyOn(process.stdout, 'write').mockImplementation((_text, ...more) => {
    const done = more.at(-1)
    if (typeof done === 'function') done()
    return true
  })
  writeFileSync(
    join(folder, 'windrose.yaml'),
    `sites: { fra: {} }
services: { cdn: { policy: failover, pools: { fra: [{ alias: a.example.net }] } } }
zones: { example.org: { records: zone, steer: { "@": cdn } } }
`,
  )
  writeFileSync(join(folder, 'zone'), '$TTL 60\n@ SOA ns1 h 1 2h 15m 1w 30\n@ NS ns1\nns1 A 192.0.2.53\n')
  try {
    await printZone({ config: join(folder, 'windrose.yaml'), zone: 'example.org' })
    expect(written.mock.calls.join('')).toContain('secondaries have no address for example.org.')
  } finally {
    jest.restoreAllMocks()
    rmSync(folder, { recursive: true })
  }
})
