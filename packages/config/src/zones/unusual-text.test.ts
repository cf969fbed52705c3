import { formatRr } from '@windrose/dns'
import { zoneRecords } from '@windrose/zone'
import { readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const YAML = 'zones: { example.org: { records: zone } }\n'

async function recordsOf(text: string, more = ''): Promise<string[]> {
  const { zones } = await readWritten({ 'windrose.yaml': YAML, zone: `${ZONE_FILE}${text}\n`, more })
  return [...zoneRecords(zones[0]!)].map(formatRr)
}

test.each([
  ['an owner in Unicode', 'bücher TXT "x"', 'xn--bcher-kva.example.org. 3600 IN TXT "x"'],
  ['a target in Unicode', 'a CNAME müller.example.', 'a.example.org. 3600 IN CNAME xn--mller-kva.example.'],
  ['an $ORIGIN in Unicode', '$ORIGIN bücher\na TXT x', 'a.xn--bcher-kva.example.org. 3600 IN TXT "x"'],
  ['a generated name in Unicode', '$GENERATE 1-1 ü$ TXT x', 'xn--1-dha.example.org. 3600 IN TXT "x"'],
  ['a record behind a lone CR in a comment', '; old\ra TXT x', 'a.example.org. 3600 IN TXT "x"'],
  ['a $TTL behind a lone CR in a comment', '; old\r$TTL 5\na TXT x', 'a.example.org. 5 IN TXT "x"'],
])('a zone file may have %s', async (_, text, record) => {
  expect(await recordsOf(text)).toContain(record)
})

test.each([
  ['a no-break space in unquoted text', 'a TXT one\u00a0two', 'a no-break space (U+00A0)', 10],
  ['a thin space behind a quoted text', 'a TXT "one"\u2009', 'a typographic space (U+2009)', 12],
  ['a no-break space as the owner', 'a TXT x\n\u00a0 TXT y', 'a no-break space (U+00A0)', 1],
  ['a zero-width space in a name', 'a\u200bb TXT x', 'an invisible character (U+200B)', 2],
  ['the byte order mark of a joined file', '\ufeffa TXT x', 'an invisible character (U+FEFF)', 1],
])('a zone file with %s is refused at that place', async (_, text, message, column) => {
  const zone = `${ZONE_FILE}${text}`
  const { problems } = await readWritten({ 'windrose.yaml': YAML, zone })
  expect(problems).toMatchObject([{ severity: 'error', message, position: { line: zone.split('\n').length, column } }])
})

test('the origin of an $INCLUDE gets its xn-- form', async () => {
  expect(await recordsOf('$INCLUDE more bücher.example.org.', '@ TXT x\n')).toContain(
    'xn--bcher-kva.example.org. 3600 IN TXT "x"',
  )
})

test('a zone in Unicode can have its name as $ORIGIN', async () => {
  const zone = '$ORIGIN bücher.example.\n$TTL 1h\n@ SOA ns hostmaster 1 2h 15m 2w 5m\n@ NS ns\nns A 192.0.2.53\n'
  const { zones } = await readWritten({ 'windrose.yaml': YAML.replace('example.org', 'bücher.example'), zone })
  expect(zones).toHaveLength(1)
})

test('all lines of a zone file may end in CR', async () => {
  const { problems } = await readWritten({
    'windrose.yaml': YAML,
    zone: `; first\n${ZONE_FILE}`.replaceAll('\n', '\r'),
  })
  expect(problems).toEqual([])
})
