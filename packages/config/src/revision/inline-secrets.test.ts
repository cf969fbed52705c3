import fc from 'fast-check'
import { findInlineSecrets, maySendSecret } from './inline-secrets.ts'

const find = (body) => findInlineSecrets('f', JSON.stringify({ checks: { c: { type: 'http', body } } }))

const anyName = fc.constantFrom('password', 'passwd', 'client_secret', 'accessToken', 'X-Api-Key', 'PASSWORD')
const anyGap = fc.stringMatching(/^[ \t]{0,4}$/)
const anyForm = fc.constantFrom(
  (name, value) => `a=1&${name}=${value}&b=2`,
  (name, value, gap) => `Host: a\r\n${name}:${gap}${value}\r\n`,
  (name, value, gap) => `{"a": 1, "${name}"${gap}:\n${gap}"${value}"}`,
  (name, value) => JSON.stringify(JSON.stringify({ inner: JSON.stringify({ [name]: value }) })),
  (name, value, gap) => `<a><n:${name} type="text">${gap}${value}</n:${name}></a>`,
)

test('a secret is refused and not quoted in any form, and an empty value passes', async () => {
  const anySecret = fc.stringMatching(/^(true|null|0|no)?[a-z0-9]{4,12}Z$/)
  const property = fc.property(anyForm, anyName, anySecret, anyGap, (form, name, secret, gap) => {
    const problems = find(form(name, secret, gap))
    expect(problems).toMatchObject([{ severity: 'error' }])
    expect(JSON.stringify(problems)).not.toContain(secret)
    expect(find(form(name, '', gap)).filter(({ severity }) => severity === 'error')).toEqual([])
  })
  await fc.assert(property)
})

test('any text makes one problem at most', async () => {
  await fc.assert(fc.property(fc.string({ unit: 'grapheme' }), (text) => find(text).length <= 1))
})

test.each([
  ['/healthcheck-frontend-v2', false],
  ['/api/orders_service_health_2024', false],
  ['/health/3f2b8c1e-9a4d-4e7b-b6f0-5c8d2a1e7f93', true],
  ['/health/k8Fz3QmW7xLp2RtY9vBn', true],
])('a check of %s may send a secret: %s', (path, expected) => {
  expect(maySendSecret({ type: 'http', path })).toBe(expected)
})
