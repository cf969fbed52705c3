import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { realMachine } from '@windrose/system'
import { compileEverything } from './compile-everything.ts'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-compile-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

test.each([
  ['a CNAME to a name that does not exist', 'cname: gone.example.org'],
  ['a CNAME to a name that becomes too long', `cname: ${'a'.repeat(60)}.${'b'.repeat(60)}.long.example.org`],
])('%s does not keep the zones from being served', async (_, endpoint) => {
  const file = join(folder, 'windrose.yaml')
  writeFileSync(
    file,
    `sites: { fra: { country: DE } }
services: { web: { policy: weighted, pools: { fra: [{ ${endpoint} }] } } }
zones: { example.org: { records: zone, steer: { www: web } } }
`,
  )
  const long = ['c', 'd', 'e'].map((letter) => letter.repeat(60)).join('.')
  writeFileSync(
    join(folder, 'zone'),
    `$TTL 60\n@ SOA ns host 1 2 3 4 5\n@ NS ns\nns A 192.0.2.53\nlong DNAME ${long}.example.net.\n`,
  )
  expect(await compileEverything(realMachine, { file })).not.toHaveProperty('refusal')
})
