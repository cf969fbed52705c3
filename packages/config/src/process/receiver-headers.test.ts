import fc from 'fast-check'
import { readWritten } from '../testing/written-configuration.ts'
import { readBearerToken, readHeaderValue, readPassword } from './receiver-values.ts'

const URL = 'url: "http://a.example"'

test('receivers and heartbeats have headers and credentials, with secrets from files', async () => {
  const { configuration } = await readWritten(`notify:
  - { ${URL}, auth: { user: dns, password_file: /nowhere/a }, headers: { X-Org: dns, X-Key: { file: /nowhere/b } } }
  - { ${URL}, format: heartbeat, auth: { token_file: /nowhere/c } }
`)
  expect(configuration).toMatchObject({
    notify: [
      {
        auth: { user: 'dns', secret: { file: '/nowhere/a' } },
        headers: { 'x-org': 'dns', 'x-key': { file: '/nowhere/b' } },
      },
    ],
    heartbeats: [{ auth: { secret: { file: '/nowhere/c' } } }],
  })
})

test.each([
  ['controls this header', `${URL}, headers: { Content-Length: "1" }`],
  ['controls this header', `${URL}, headers: { host: a }`],
  ['not a header name', `${URL}, headers: { "a b": c }`],
  ['at most 128', `${URL}, headers: { ${'a'.repeat(129)}: c }`],
  ['one line of printable ASCII', `${URL}, headers: { a: "hush\\r\\nb: c" }`],
  ['at most 16384', `${URL}, headers: { a: ${'a'.repeat(16_385)} }`],
  ['set twice', `${URL}, headers: { a: b, A: c }`],
  ['33 headers', `${URL}, headers: { ${Array.from({ length: 33 }, (_, i) => `h${i}: a`).join(', ')} }`],
  ['sets this header too', `${URL}, auth: { token_file: a }, headers: { Authorization: hush }`],
  ['either "user" and', `${URL}, auth: { user: a }`],
  ['either "user" and', `${URL}, auth: { user: a, password_file: b, token_file: c }`],
  ['without ":"', `${URL}, auth: { user: "a:b", password_file: c }`],
  ['"auth" is for URLs', 'command: /bin/true, auth: { token_file: a }'],
  ['"headers" is for URLs', 'command: /bin/true, headers: { a: b }'],
])('a receiver is refused with "%s" (%#)', async (text, keys) => {
  const { problems } = await readWritten(`notify: [{ ${keys} }]`)
  const errors = problems.flatMap(({ severity, message }) => (severity === 'error' ? message : [])).join()
  expect(errors).toContain(text)
  expect(errors).not.toContain('hush')
})

test.each([
  ['header', readHeaderValue],
  ['token', readBearerToken],
  ['password', readPassword],
])(
  'a %s is read without the white space around it, and a second line is refused but not quoted',
  async (what, read) => {
    await fc.assert(
      fc.property(fc.stringMatching(/^[!-~]+$/), fc.constantFrom('\n', '\r\n', '\r'), (value, end) => {
        expect(read(`\uFEFF${value} ${end}${end}`)).toEqual({ value })
        expect(read(`${value}${end}${value}`)).toEqual(read(''))
      }),
    )
    expect(read('').problem).toContain(`invalid ${what}`)
  },
)

test('fetch takes every header that is accepted, unchanged', async () => {
  await fc.assert(
    fc.property(fc.oneof(fc.string({ unit: 'binary-ascii' }), fc.string({ unit: 'binary' })), (text) => {
      const { value } = readHeaderValue(text)
      return value === undefined || new Headers({ a: value }).get('a') === value
    }),
  )
})
