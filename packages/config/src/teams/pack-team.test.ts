import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { packTeam } from './pack-team.ts'

test.each([
  ['team.yaml', "the name of a team's main file"],
  ['../other.zone', 'is outside'],
  ['link.zone', 'is outside'],
  ['none.zone', 'none.zone'],
])('the records %s are not packed', (records, message) => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-team-'))
  try {
    mkdirSync(join(folder, 'shop'))
    writeFileSync(join(folder, 'other.zone'), 'shop 60 TXT x\n')
    symlinkSync('../other.zone', join(folder, 'shop/link.zone'))
    writeFileSync(join(folder, 'shop/shop.yaml'), `zones: { example.org: { records: ${records} } }`)
    expect(packTeam(join(folder, 'shop/shop.yaml'))).toMatchObject({
      problems: [{ message: expect.stringContaining(message) }],
    })
  } finally {
    rmSync(folder, { recursive: true })
  }
})
