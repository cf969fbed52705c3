import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { packTeam, storeTeamTexts } from './pack-team.ts'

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

test("a team's file is packed as its main file, with the records that it names", () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-team-'))
  try {
    const file = join(folder, 'shop.yaml')
    const main = 'zones: { example.org: { records: ./a.zone }, example.net: {} }'
    expect(packTeam(file)).toMatchObject({ problems: [{ severity: 'error', position: { file } }] })
    writeFileSync(file, 'sites: {}')
    expect(packTeam(file)).toMatchObject({ problems: [{ message: expect.stringContaining('sites') }] })
    writeFileSync(file, main)
    writeFileSync(join(folder, 'a.zone'), 'shop 60 TXT x\n')
    expect(packTeam(file)).toEqual({ files: { 'team.yaml': main, 'a.zone': 'shop 60 TXT x\n' } })
  } finally {
    rmSync(folder, { recursive: true })
  }
})

test("a server stores a team's texts without comments, and without files that the main one does not name", () => {
  const main = 'zones: { example.org: { records: a.zone }, example.net: {} } # COMMENT'
  const stored = storeTeamTexts('shop', { 'team.yaml': main, 'a.zone': 'shop 60 TXT x ; COMMENT\n', other: '' }, [])
  expect(stored).toEqual({ 'team.yaml': expect.stringContaining('a.zone'), 'a.zone': expect.stringContaining('TXT x') })
  expect(JSON.stringify(stored)).not.toContain('COMMENT')
})

test.each([
  [
    'a secret and what may be another',
    'is refused with an error and a warning',
    'checks: { a: { type: http, path: "/?token=x" }, b: { type: http, path: "/?code=1" } }',
    false,
    ['error', 'warning'],
  ],
  [
    'what may be a secret',
    'is stored with a warning',
    'checks: { a: { type: http, path: "/?code=1" } }',
    true,
    ['warning'],
  ],
  ['a wrong shape', 'is refused with an error', 'sites: {}', false, ['error']],
])("a team's text with %s %s", (_, __, text, isStored, severities) => {
  const problems = []
  expect(storeTeamTexts('shop', { 'team.yaml': text }, problems) !== undefined).toBe(isStored)
  expect(problems.map(({ severity }) => severity)).toEqual(severities)
})
