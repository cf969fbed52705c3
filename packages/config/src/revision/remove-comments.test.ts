import assert from 'node:assert/strict'
import { readMasterFile, readName } from '@windrose/dns'
import { readNetworkTable, withoutTableComments } from '@windrose/geo'
import fc from 'fast-check'
import { readSteerFile } from '../zones/read-steer-file.ts'
import { withoutMasterComments, withoutSteerComments } from './remove-comments.ts'

const textOf = (...pieces) =>
  fc.array(fc.constantFrom(...pieces), { maxLength: 24, size: 'max' }).map((all) => all.join(''))

/** What the real reader finds stays, and MARK stays only where that reader finds it. */
function holds(anyText, read, remove) {
  const property = fc.property(anyText, (text) => {
    const found = read(text)
    const bare = remove(text)
    fc.pre(found !== undefined)
    assert.deepEqual(read(bare), found)
    assert.equal(remove(bare), bare)
    if (!JSON.stringify(found).includes('MARK')) assert.ok(!bare.includes('MARK'))
  })
  return fc.assert(property, { numRuns: 2000 })
}

test('a zone file without its comments has the same records on the same lines', async () => {
  const read = (text) => {
    const { records, problems } = readMasterFile({ file: 'z', text, origin: readName('example.') })
    if (problems.some(({ severity }) => severity === 'error')) return undefined
    const warnings = problems.map(({ message, position }) => [message, position])
    return [warnings, records.map(({ position, rdata }) => [position, Buffer.from(rdata).toString()])]
  }
  const anyData = textOf(
    '\nb 1 TXT x',
    '\nc 1 TXT x',
    ' ',
    ';',
    ';MARK',
    'a',
    '"',
    '";"',
    '\\;',
    '\\"',
    '\\\\',
    '(\n)',
    '(;"\n)',
  )
  await holds(
    anyData.map((data) => `a 1 TXT x${data}`),
    read,
    withoutMasterComments,
  )
})

test('a steer file without its comments has the same lines', async () => {
  const read = (text) => {
    const lines = [...readSteerFile('steer', text)]
    return lines.some((line) => 'severity' in line) ? undefined : lines
  }
  await holds(
    textOf('\nwww web', '\na#MARK web', '\n', ' ', '\t', ' #MARK', '\n#', ' # a b'),
    read,
    withoutSteerComments,
  )
})

test.each([
  ['prefix,site,comment\n10.0.0.0/8,fra,', '\n10.1.0.0/16,fra,'],
  ['# MARK\n10.0.0.0/8\tfra\t', '\n10.1.0.0/16\tfra\t'],
  ['10.0.0.0/8,DE,,', '\n10.1.0.0/16,DE,,'],
])('the table %j without its comments has the same rows on the same lines', async (head, row) => {
  const isSite = ([cell]) => cell === 'fra'
  const read = (text) => {
    const rows = readNetworkTable(Buffer.from(text), isSite)
    return Array.isArray(rows) ? rows : undefined
  }
  const anyRows = textOf(
    row,
    `${row}"a\n# b"`,
    `${row}"a""#b"`,
    `${row}5" #c`,
    `${row}a #MARK`,
    '\n#MARK "',
    '\n  # MARK',
    '\n',
  )
  await holds(
    anyRows.map((rows) => head + rows),
    read,
    (text) => withoutTableComments(text, isSite),
  )
})
