import { readWritten, ZONE_FILE } from '../testing/written-configuration.ts'

const YAML = 'zones: { example.org: { records: zone } }\n'
const CHANGED = /^this record has changed its meaning since version 0.1.0: it is now /

/** The warnings of changed records, as `FILE:LINE RECORD`. The text begins in line 8. */
async function changesIn(text, more = '') {
  const { zones, problems } = await readWritten({ 'windrose.yaml': YAML, zone: `${ZONE_FILE}${text}\n`, more })
  expect(zones).toHaveLength(1)
  return problems
    .filter(({ severity, message }) => severity === 'warning' && CHANGED.test(message))
    .map(
      ({ position, message }) => `${position.file.split('/').at(-1)}:${position.line} ${message.replace(CHANGED, '')}`,
    )
}

test.each([
  ['an owner in Unicode', 'bücher TXT "x"', 'zone:8 xn--bcher-kva.example.org. 3600 IN TXT "x"'],
  ['a target in Unicode', 'a CNAME müller.example.', 'zone:8 a.example.org. 3600 IN CNAME xn--mller-kva.example.'],
  ['an $ORIGIN in Unicode', '$ORIGIN bücher\na TXT x', 'zone:9 a.xn--bcher-kva.example.org. 3600 IN TXT "x"'],
  ['a generated name in Unicode', '$GENERATE 1-1 ü$ TXT x', 'zone:8 xn--1-dha.example.org. 3600 IN TXT "x"'],
  ['a no-break space in unquoted text', 'a TXT one\u00a0two', 'zone:8 a.example.org. 3600 IN TXT "one" "two"'],
  ['a thin space behind a quoted text', 'a TXT "one"\u2009', 'zone:8 a.example.org. 3600 IN TXT "one"'],
  ['a no-break space as the owner', 'a TXT x\n\u00a0 TXT y', 'zone:9 a.example.org. 3600 IN TXT "y"'],
  ['a zero-width space in a name', 'a\u200bb TXT x', 'zone:8 ab.example.org. 3600 IN TXT "x"'],
  ['the byte order mark of a joined file', '\ufeffa TXT x', 'zone:8 a.example.org. 3600 IN TXT "x"'],
  ['a record behind a lone CR in a comment', '; old\ra TXT x', 'zone:9 a.example.org. 3600 IN TXT "x"'],
  ['a $TTL behind a lone CR in a comment', '; old\r$TTL 5\na TXT x', 'zone:10 a.example.org. 5 IN TXT "x"'],
])('check warns of the record that %s has changed', async (_, text, warning) => {
  expect(await changesIn(text)).toEqual([warning])
})

test('check warns of changed records in included files', async () => {
  expect(await changesIn('$INCLUDE more', 'a TXT x\rb TXT y\n')).toEqual([
    'more:1 a.example.org. 3600 IN TXT "x"',
    'more:2 b.example.org. 3600 IN TXT "y"',
  ])
})

test('the origin of an $INCLUDE gets its xn-- form, and check warns of the change', async () => {
  expect(await changesIn('$INCLUDE more bücher.example.org.', '@ TXT x\n')).toEqual([
    'more:1 xn--bcher-kva.example.org. 3600 IN TXT "x"',
  ])
})

test('a zone in Unicode can have its name as $ORIGIN, and gets no warning of changed records', async () => {
  const zone = '$ORIGIN bücher.example.\n$TTL 1h\n@ SOA ns hostmaster 1 2h 15m 2w 5m\n@ NS ns\nns A 192.0.2.53\n'
  const { zones, problems } = await readWritten({
    'windrose.yaml': YAML.replace('example.org', 'bücher.example'),
    zone,
  })
  expect(zones).toHaveLength(1)
  expect(problems.filter(({ message }) => CHANGED.test(message))).toEqual([])
})

test.each([
  ['CRLF', 'a TXT x\r\nb TXT y\r'],
  ['a no-break space in quotes or in a comment', 'a TXT "one\u00a0two" ; one\u00a0two'],
  ['a lone CR before another comment', '; one\r; two\na TXT x'],
  [
    'escaped octets, the xn-- form, or the name of a service',
    'b\\195\\188 TXT x\nxn--1-dha TXT x\nBüro._ipp._tcp TXT x',
  ],
  ['no-break spaces between the fields, which b7b9a8c8 refused', 'a\u00a0TXT\u00a0x'],
])('check does not warn of a file with %s', async (_, text) => {
  expect(await changesIn(text)).toEqual([])
})

test('check does not warn of a file whose lines all end in CR, which b7b9a8c8 read as one comment', async () => {
  const { problems } = await readWritten({
    'windrose.yaml': YAML,
    zone: `; first\n${ZONE_FILE}`.replaceAll('\n', '\r'),
  })
  expect(problems).toEqual([])
})

test('a $GENERATE that only the former reading has makes no records', async () => {
  // If it ran, its invalid addresses would make the former reading a refused one, without warnings.
  expect(await changesIn(';\ra TXT (\n$GENERATE 1-999 g$ A 192.0.2.$\n;\r)')).toEqual([
    expect.stringContaining('zone:9 a.example.org. 3600 IN TXT "$GENERATE"'),
  ])
})

test('check lists at most 100 changed records of a zone', async () => {
  expect(await changesIn('$GENERATE 1-200 ü$ TXT x')).toHaveLength(100)
})

test('the hint of a changed record names its cause', async () => {
  const { problems } = await readWritten({ 'windrose.yaml': YAML, zone: `${ZONE_FILE}ü TXT x\na TXT x\u00a0\n` })
  expect(problems.map(({ hint }) => hint)).toEqual([
    expect.stringContaining('a name in Unicode'),
    expect.stringContaining('a no-break space'),
  ])
})
