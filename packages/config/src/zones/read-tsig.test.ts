import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readConfiguration } from '../read-configuration.ts'
import { ZONE_FILE } from '../testing/written-configuration.ts'

test.each([
  [0o640, []],
  [0o604, [expect.stringMatching(/^fleet\.key is world-readable$/)]],
])('a TSIG key file with the mode %o is warned of only if everybody can read it', async (mode, warnings) => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-tsig-'))
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text)
  write('windrose.yaml', 'zones: { example.org: { records: org.zone, secondaries: { tsig: fleet.key } } }\n')
  write('org.zone', ZONE_FILE)
  write('fleet.key', 'key "fleet" { algorithm hmac-sha256; secret "c2VjcmV0"; };\n')
  chmodSync(join(folder, 'fleet.key'), mode)
  try {
    const { problems } = await readConfiguration(join(folder, 'windrose.yaml'))
    expect(problems.map(({ message }) => message.split('/').at(-1))).toEqual(warnings)
  } finally {
    rmSync(folder, { recursive: true })
  }
})
