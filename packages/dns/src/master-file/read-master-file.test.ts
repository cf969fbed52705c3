import type { Problem } from '@windrose/text'
import fc from 'fast-check'
import { formatRr } from '../format-rr.ts'
import { type Name, nameKey } from '../name.ts'
import { readName } from '../name-text.ts'
import { canonicalRdata } from '../rdata/parse-rdata.ts'
import type { Rr } from '../rr.ts'
import { anyName, anyRr } from '../testing/dns.ts'
import type { Include } from './master-file-state.ts'
import { readMasterFile } from './read-master-file.ts'

const origin = readName('example.org.') as Name

function read(text: string, include?: Include): { records: string[]; problems: string[]; raw: Problem[] } {
  const { records, problems } = readMasterFile({
    file: 'zone',
    text,
    origin,
    ...(include === undefined ? {} : { include }),
  })
  return { records: records.map(formatRr), problems: problems.map(format), raw: problems }
}

function format({ severity, position, message, hint }: Problem): string {
  const where = `${position.file}:${position.line}:${position.column}`
  return `${where} ${severity}: ${message}${hint === undefined ? '' : ` (${hint})`}`
}

describe('a whole file', () => {
  test('reads a file with every kind of shorthand', () => {
    const { records, problems } = read(`
$TTL 1h            ; for what says nothing
@       IN SOA ns1 hostmaster.example.org. (
                2024010101      ; serial
                2h 15m 1w 5m )  ; refresh retry expire minimum
        NS      ns1
        NS      ns2.example.net.
ns1     A       192.0.2.1
        300 IN AAAA 2001:db8::1
www     IN 60 A 192.0.2.2
        60 IN A 192.0.2.3
*.app   1m A    192.0.2.4
$ORIGIN sub
@       TXT     one "two ; not a comment" ( three
                four )
a.b     CNAME   @
$ORIGIN .
c       in a    192.0.2.5
`)
    expect(problems).toEqual([expect.stringContaining('the text has no quotes')])
    expect(records).toEqual([
      'example.org. 3600 IN SOA ns1.example.org. hostmaster.example.org. 2024010101 7200 900 604800 300',
      'example.org. 3600 IN NS ns1.example.org.',
      'example.org. 3600 IN NS ns2.example.net.',
      'ns1.example.org. 3600 IN A 192.0.2.1',
      'ns1.example.org. 300 IN AAAA 2001:db8::1',
      'www.example.org. 60 IN A 192.0.2.2',
      'www.example.org. 60 IN A 192.0.2.3',
      '*.app.example.org. 60 IN A 192.0.2.4',
      'sub.example.org. 3600 IN TXT "one" "two ; not a comment" "three" "four"',
      'a.b.sub.example.org. 3600 IN CNAME sub.example.org.',
      'c. 3600 IN A 192.0.2.5',
    ])
  })

  test('reports all errors at once, each with its line', () => {
    const { problems, raw } = read(`$TTL 300
@ SOA ns1 hostmaster 1 2 3 4 5
x AAA ::1
y A 999.1.1.1
a..b A 192.0.2.1
  A 192.0.2.2
q TXT "open
$TLL 5
m MX 10 mail (
w CH A 192.0.2.1
`)
    expect(problems).toEqual([
      'zone:3:3 error: unknown type "AAA" (did you mean AAAA?)',
      'zone:4:5 error: invalid IPv4 address "999.1.1.1": expected four numbers from 0 to 255 without leading zeros, such as 192.0.2.1',
      'zone:5:1 error: invalid name "a..b": a label is empty (two dots in a row)',
      'zone:7:7 error: this quote is not closed on its line',
      'zone:8:1 error: unknown directive "$TLL" (did you mean $TTL?)',
      'zone:9:14 error: this parenthesis is not closed before the end of the file',
      'zone:10:3 error: class CH: only class IN is served',
    ])
    expect(raw[1]!.sourceLine).toBe('y A 999.1.1.1')
  })
})

describe('the head of a record', () => {
  test.each([
    ['a 1 IN A 192.0.2.1', 'a.example.org. 1 IN A 192.0.2.1'],
    ['a IN 1 A 192.0.2.1', 'a.example.org. 1 IN A 192.0.2.1'],
    ['a 1 A 192.0.2.1', 'a.example.org. 1 IN A 192.0.2.1'],
    ['a CLASS1 1 TYPE1 192.0.2.1', 'a.example.org. 1 IN A 192.0.2.1'],
    ['10 1 A 192.0.2.1', '10.example.org. 1 IN A 192.0.2.1'],
    ['in 1 in A 192.0.2.1', 'in.example.org. 1 IN A 192.0.2.1'],
    ['\\$a 1 A 192.0.2.1', '\\$a.example.org. 1 IN A 192.0.2.1'],
    ['a 2147483647 A 192.0.2.1', 'a.example.org. 2147483647 IN A 192.0.2.1'],
  ])('%s', (text, printed) => expect(read(text)).toMatchObject({ records: [printed], problems: [] }))

  test.each([
    ['a 1 1 A 192.0.2.1', 'zone:1:5 error: unknown type "1"'],
    ['a 1 IN', 'zone:1:5 error: the record ends after "IN": expected a type'],
    ['a', 'zone:1:1 error: the record ends after "a": expected a type'],
    ['a 1 HS A 192.0.2.1', 'zone:1:5 error: class HS: only class IN is served'],
    ['a 1 ANY ANY', 'zone:1:5 error: ANY exists in messages only, not in zones'],
    ['a 1 OPT \\# 0', 'zone:1:5 error: OPT exists in messages only, not in zones'],
    ['a 1 "A" 192.0.2.1', 'zone:1:5 error: unknown type "A"'],
    ['a 1 CNMAE b', 'zone:1:5 error: unknown type "CNMAE" (did you mean CNAME?)'],
    ['a 1 QQ b', 'zone:1:5 error: unknown type "QQ"'],
    [
      ' 1 A 192.0.2.1',
      'zone:1:2 error: the line begins with a blank, which stands for the last owner, but there is none yet',
    ],
    [
      'a A 192.0.2.1',
      'zone:1:3 error: the record has no TTL, and none is known yet (put $TTL 300 at the top of the file)',
    ],
    [
      'a 1 A 192.0.2.1\nA 192.0.2.1',
      'zone:2:3 error: unknown type "192.0.2.1" ("A" is read as the owner; begin the line with a blank for the last owner)',
    ],
    [
      'a 1 A 192.0.2.1\n wwww 1 A 192.0.2.1',
      'zone:2:2 error: unknown type "wwww" (the line begins with a blank, so it has no owner of its own)',
    ],
    ['a 1 A 192.0.2.1\n $TTL 5', 'zone:2:2 error: unknown type "$TTL" (a directive begins in the first column)'],
  ])('%s is refused', (text, problem) => expect(read(text).problems).toEqual([problem]))

  test('an invalid owner is reported once, and not again for the following records without an owner', () => {
    expect(read('a..b 1 A 192.0.2.1\n 1 A 192.0.2.2\n 1 A 192.0.2.300').problems).toHaveLength(2)
  })
})

describe('a TTL that a record does not give', () => {
  const soa = 'SOA ns host 1 2 3 4 77'
  test.each([
    ['is $TTL', `$TTL 5\n@ 9 ${soa}\na A 192.0.2.1`, 5],
    ['is the $TTL that was given last', `$TTL 5\n$TTL 1m\na A 192.0.2.1`, 60],
  ])('%s', (_, text, ttl) => {
    const { records, problems } = read(text)
    expect(problems).toEqual([])
    expect(records[records.length - 1]).toContain(` ${ttl} IN A `)
  })

  test.each([
    ['is the last TTL where there is no $TTL', `@ 9 ${soa}\na 8 A 192.0.2.1\nb A 192.0.2.1\nc A 192.0.2.1`, 8, '3:3'],
    [
      'is the minimum of an SOA without a TTL, also after other TTLs',
      `@ ${soa}\na 8 A 192.0.2.1\nb A 192.0.2.1`,
      77,
      '1:3',
    ],
  ])('%s, with one warning', (_, text, ttl, position) => {
    const { records, problems } = read(text)
    expect(records[records.length - 1]).toContain(` ${ttl} IN A `)
    expect(problems).toEqual([
      `zone:${position} warning: the record has no TTL and the file no $TTL: it gets ${ttl}, as in BIND; other servers may differ (put $TTL at the top of the file)`,
    ])
  })
})

describe('RRsets', () => {
  test('all records of an RRset get the lowest TTL, with a warning', () => {
    const { records, problems } = read('a 9 A 192.0.2.1\na 5 A 192.0.2.2\nA 7 A 192.0.2.3\na 7 AAAA ::1')
    expect(records.map((record) => record.split(' ')[1])).toEqual(['5', '5', '5', '7'])
    expect(problems).toEqual([
      'zone:2:1 warning: this A record of a.example.org. has the TTL 5, but one before it has 9: all get 5',
      'zone:3:1 warning: this A record of A.example.org. has the TTL 7, but one before it has 5: all get 5',
    ])
  })

  test('reads names outside ASCII as their octets, like BIND, with a warning', () => {
    const { records, problems } = read('$TTL 1\nb\u00fccher A 192.0.2.1\n\\\u00fc\\.x CNAME \udcfc\n')
    expect(records).toEqual([
      'b\\195\\188cher.example.org. 1 IN A 192.0.2.1',
      '\\195\\188\\.x.example.org. 1 IN CNAME \\252.example.org.',
    ])
    expect(problems).toHaveLength(3)
  })

  test('drops duplicates, and ignores the case of names', () => {
    const { records, problems } = read('a 9 MX 1 m\nA 9 MX 1 M\na 9 TXT m\na 9 TXT M')
    expect(records).toHaveLength(3)
    expect(problems).toEqual([])
  })

  test('signatures of different types are different RRsets', () => {
    const rrsig = (type: string, ttl: number) => `a ${ttl} RRSIG ${type} 8 2 1 20300101000000 20200101000000 1 . AA==`
    expect(read(`${rrsig('A', 1)}\n${rrsig('MX', 2)}`).problems).toEqual([])
  })
})

describe('a final dot that seems to be missing', () => {
  test('warns of a missing final dot in owners and in rdata', () => {
    expect(read('www.example.org 1 CNAME a.example.org').problems).toEqual([
      'zone:1:1 warning: "www.example.org" is relative and becomes www.example.org.example.org. (names are relative to $ORIGIN; is a final dot missing?)',
      'zone:1:25 warning: "a.example.org" is relative and becomes a.example.org.example.org. (names are relative to $ORIGIN; is a final dot missing?)',
    ])
  })

  test('no warning is given of names that only look similar, or below an origin with one label', () => {
    expect(read('badexample.org 1 CNAME example.org.\n$ORIGIN lan.\nlan 1 CNAME lan').problems).toEqual([])
  })
})

describe('directives', () => {
  test.each([
    ['$TTL', 'zone:1:1 error: $TTL needs a TTL'],
    ['$TTL x', 'zone:1:6 error: invalid TTL "x": expected seconds below 2^32, or a time such as 1h30m or 1W'],
    ['$TTL 1 2', 'zone:1:8 error: unexpected "2" after $TTL'],
    ['$ORIGIN', 'zone:1:1 error: $ORIGIN needs a name'],
    ['$ORIGIN a..b', 'zone:1:9 error: invalid name "a..b": a label is empty (two dots in a row)'],
    ['$INCLUDE', 'zone:1:1 error: $INCLUDE needs a file'],
    ['$INCLUDE a b c', 'zone:1:14 error: unexpected "c" after $INCLUDE'],
    ['$INCLUDE a b..', 'zone:1:12 error: invalid name "b..": a label is empty (two dots in a row)'],
    ['$INCLUDE a', "zone:1:10 error: cannot include 'a': $INCLUDE is not possible here"],
    [
      '$dollar 1 A 192.0.2.1',
      'zone:1:1 error: unknown directive "$dollar" (for a name that begins with $ write \\$dollar)',
    ],
  ])('%s is refused', (text, problem) => expect(read(text).problems).toEqual([problem]))

  test('reads directives in any case', () =>
    expect(read('$ttl 5\n$origin x.\na A 192.0.2.1').records).toEqual(['a.x. 5 IN A 192.0.2.1']))
})

describe('$INCLUDE', () => {
  const from =
    (files: Record<string, string>): Include =>
    (path) => {
      const text = files[path]
      return text === undefined ? { problem: 'no such file' } : { file: path, text }
    }

  test('reads an included file with the given origin, and then restores the origin and owner', () => {
    const include = from({
      'dir/a b': '@ 1 A 192.0.2.1\n$ORIGIN deep.\nx 1 A 192.0.2.2',
      plain: 'y 1 A 192.0.2.3\n$TTL 9',
    })
    const text = 'a 1 A 192.0.2.9\n$INCLUDE "dir/a b" sub ; comment\n 1 A 192.0.2.10\n$INCLUDE plain\nz A 192.0.2.4'
    expect(read(text, include)).toMatchObject({
      problems: [],
      records: [
        'a.example.org. 1 IN A 192.0.2.9',
        'sub.example.org. 1 IN A 192.0.2.1',
        'x.deep. 1 IN A 192.0.2.2',
        'a.example.org. 1 IN A 192.0.2.10',
        'y.example.org. 1 IN A 192.0.2.3',
        'z.example.org. 9 IN A 192.0.2.4', // $TTL stays, as in BIND
      ],
    })
  })

  test('passes the including file to the callback, and reports problems at their position in the included file', () => {
    const asked: string[][] = []
    const include: Include = (path, from) => {
      asked.push([path, from])
      return { file: `/zones/${path}`, text: path === 'one' ? '$INCLUDE two' : '\na 1 B x' }
    }
    expect(read('$INCLUDE one', include).problems).toEqual(['/zones/two:2:5 error: unknown type "B"'])
    expect(asked).toEqual([
      ['one', 'zone'],
      ['two', '/zones/one'],
    ])
  })

  test('a line without an owner continues the last owner in an included file, and after $GENERATE', () => {
    const text = 'a 1 A 192.0.2.1\n$INCLUDE inc sub\n$GENERATE 1-1 h$ 1 A 192.0.2.4\n 1 A 192.0.2.5'
    const { records } = read(text, from({ inc: ' 1 A 192.0.2.2\nb 1 A 192.0.2.3' }))
    expect(records.map((record) => record.split('.')[0])).toEqual(['a', 'a', 'b', 'h1', 'a'])
  })

  test('refuses files that include each other', () => {
    expect(read('$INCLUDE a', from({ a: '$INCLUDE b', b: '$INCLUDE a' })).problems).toEqual([
      'b:1:10 error: the file includes itself: a -> b -> a',
    ])
    expect(read('$INCLUDE zone', from({ zone: '' })).problems).toEqual([
      'zone:1:10 error: the file includes itself: zone -> zone',
    ])
  })

  test('allows includes to a depth of 16 files', () => {
    const include: Include = (path) => ({ file: path, text: `a${path} 1 A 192.0.2.1\n$INCLUDE ${Number(path) + 1}` })
    const { records, problems } = read('$INCLUDE 1', include)
    expect(records).toHaveLength(16)
    expect(problems).toEqual(['16:2:10 error: includes are nested deeper than 16'])
  })

  test('allows including a file twice, and reports an error of the callback', () => {
    const include = from({ a: 'x 1 A 192.0.2.1' })
    expect(read('$INCLUDE a one\n$INCLUDE a two\n$INCLUDE b', include)).toMatchObject({
      records: ['x.one.example.org. 1 IN A 192.0.2.1', 'x.two.example.org. 1 IN A 192.0.2.1'],
      problems: ["zone:3:10 error: cannot include 'b': no such file"],
    })
  })
})

test.each([
  ['a 2147483648 A 192.0.2.1', 'zone:1:3 warning: the TTL 2147483648 is above 2^31 - 1 seconds and counts as 0'],
  ['$TTL 4294967295\na A 192.0.2.1', 'zone:1:6 warning: the TTL 4294967295 is above 2^31 - 1 seconds and counts as 0'],
])('a TTL that is too long is none: %s', (text, problem) => {
  expect(read(text)).toMatchObject({ records: ['a.example.org. 0 IN A 192.0.2.1'], problems: [problem] })
})

test('accepts octets that are not UTF-8 in comments and strings', () => {
  expect(read('a 1 TXT "caf\udce9" ; \udcfc')).toMatchObject({
    records: ['a.example.org. 1 IN TXT "caf\\233"'],
    problems: [],
  })
})

describe('$GENERATE', () => {
  test.each<[string, string[]]>([
    ['1-3 h$ 1 A 192.0.2.$', ['h1 1 IN A 192.0.2.1', 'h2 1 IN A 192.0.2.2', 'h3 1 IN A 192.0.2.3']],
    [`0-4/2 $ 1 IN PTR h\${10,4,x}`, ['0 1 IN PTR h000a', '2 1 IN PTR h000c', '4 1 IN PTR h000e']],
    [`1-2 \${-2} 1 PTR \${+2}`, ['-1 1 IN PTR 3', '0 1 IN PTR 4']],
    // The width of labels includes their dots, and a final dot is not doubled.
    [`171-172 \${0,3,n}.b 1 PTR h$`, ['b.a.b 1 IN PTR h171', 'c.a.b 1 IN PTR h172']],
    [`1-1 \${0,4,n}.b 1 PTR \${0,8,N}c`, ['1.0.b 1 IN PTR 1.0.0.0.c']],
    // BIND reads the data as one word, so people put it in quotes.
    ['1-1 h$ 1 MX "10 mail$"', ['h1 1 IN MX 10 mail1']],
    ['1-1 h$ 1 TXT "\\"a $\\" b"', ['h1 1 IN TXT "a 1" "b"']],
    [`8-8 a\${-3}b$$\\$ 1 TXT "$-\${0,2,o}-\${20,0,X}"`, ['a5b\\$\\$ 1 IN TXT "8-10-1C"']],
  ])('%s', (text, expected) => {
    const { records, problems } = read(`$GENERATE ${text}`)
    expect(problems).toEqual([])
    expect(records.map((record) => record.replaceAll('.example.org.', ''))).toEqual(expected)
  })

  test.each([
    ['', 'zone:1:1 error: $GENERATE needs a range and a record (such as $GENERATE 1-9 host-$ A 192.0.2.$)'],
    [
      '5-1 a$ 1 A 192.0.2.1',
      'zone:1:11 error: invalid range "5-1": it ends before it starts (such as $GENERATE 1-9 host-$ A 192.0.2.$)',
    ],
    [
      '1-5/0 a$ 1 A 192.0.2.1',
      'zone:1:11 error: invalid range "1-5/0": the step is zero (such as $GENERATE 1-9 host-$ A 192.0.2.$)',
    ],
    [
      '0-65536 a$ 1 A 192.0.2.1',
      'zone:1:11 error: invalid range "0-65536": it makes more than 65536 records (such as $GENERATE 1-9 host-$ A 192.0.2.$)',
    ],
    [
      'x a$ 1 A 192.0.2.1',
      'zone:1:11 error: invalid range "x": expected START-STOP or START-STOP/STEP (such as $GENERATE 1-9 host-$ A 192.0.2.$)',
    ],
    [
      `1-2 a\${x} 1 A 192.0.2.1`,
      `zone:1:15 error: invalid modifier in "a\${x}": expected \${offset,width,base} with base d, o, x, X, n or N`,
    ],
    [
      '254-300 a$ 1 A 192.0.2.$',
      'zone:1:26 error: invalid IPv4 address "192.0.2.256": expected four numbers from 0 to 255 without leading zeros, such as 192.0.2.1',
    ],
  ])('%s is refused', (text, problem) => expect(read(`$GENERATE ${text}`).problems).toEqual([problem]))

  test('reports a warning once, and completes the series', () => {
    const { records, problems } = read('$GENERATE 1-3 a$ 1 CNAME b.example.org')
    expect([records.length, problems.length]).toEqual([3, 1])
  })
})

describe('any file', () => {
  test('printed records are read back unchanged, except for duplicates', async () => {
    await fc.assert(
      fc.property(fc.array(anyRr(anyName), { maxLength: 8 }), (rrs) => {
        const seen = new Set<string>()
        const unique = rrs.filter((rr) => {
          const key = `${nameKey(rr.owner)} ${rr.rtype} ${canonicalRdata(rr.rtype, rr.rdata)}`
          return !seen.has(key) && seen.add(key)
        })
        // All records have the same TTL, otherwise RRsets would get their lowest one.
        const format = (rr: Rr): string => formatRr({ ...rr, ttl: 7 })
        expect(read(rrs.map(format).join('\n')).records).toEqual(unique.map(format))
      }),
      { numRuns: 200 },
    )
  })

  test('any words give records and problems with their positions, and never throw', async () => {
    const word = fc.constantFrom(
      ...[' ', '\n', '\n', '\t', '\u00e9'],
      ...'( ) " ; \\ a www @ $ $TTL $ORIGIN $GENERATE 1-3 60 1h IN A 192.0.2.1 AAAA ::1 MX TXT'.split(' '),
      ...'SVCB alpn= mandatory=alpn LOC NSEC \\# 4 ff \\300'.split(' '),
    )
    await fc.assert(
      fc.property(fc.array(fc.tuple(word, fc.constantFrom(' ', ' ', '')), { maxLength: 60 }), (words) => {
        const text = words.flat().join('')
        const { records, problems } = readMasterFile({ file: 'zone', text, origin })
        const lines = text.split('\n').length
        for (const { position } of [...records, ...problems]) {
          expect(position.line).toBeGreaterThanOrEqual(1)
          expect(position.line).toBeLessThanOrEqual(lines)
          expect(position.column).toBeGreaterThanOrEqual(1)
        }
      }),
      { numRuns: 2000 },
    )
  })
})

test('$GENERATE past the limit of a zone makes no record, and is reported once', () => {
  const lines = Array.from({ length: 40 }, (_, i) => `$GENERATE 1-65536 g${i}-$ 1 A 192.0.2.1`)
  expect(read(lines.join('\n'))).toMatchObject({
    records: [],
    problems: ['zone:17:1 error: $GENERATE makes more than 1048576 records in this zone'],
  })
})
