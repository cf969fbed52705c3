import assert from 'node:assert'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import fc from 'fast-check'
import { ControlClient } from './control-client.ts'
import { readTokenEnd } from './token-end.ts'

const jwtOf = (claims) => `e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.c2ln`

test('a JWT ends at its claim "exp", and any other text gives a time too', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.string(), (exp, sub) => assert.equal(readTokenEnd(jwtOf({ sub, exp })), exp * 1000)),
  )
  const odd = fc.oneof(
    fc.string(),
    fc.jsonValue().map(jwtOf),
    fc.jsonValue().map((exp) => jwtOf({ exp })),
  )
  await fc.assert(fc.property(odd, (token) => readTokenEnd(token) >= 0))
})

test.each([
  ['old', 'new', 2, /^accepted$/],
  ['old', 'old', 1, /^a proxy has refused the token.*: put a valid token into /],
  ['old', 'other', 2, /^a proxy has refused the token/],
  [jwtOf({ exp: 1 }), '', 1, /^the token expired \d+ \w+ ago: put a valid token into /],
])('if the token %s is refused, and its file then has "%s", %d requests end as %s', async (first, then, count, end) => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-token-'))
  const tokenFile = join(folder, 'job.jwt')
  writeFileSync(tokenFile, first, { mode: 0o600 })
  let requests = 0
  const proxy = createServer(({ headers }, response) => {
    requests++
    writeFileSync(tokenFile, then)
    response.writeHead(headers.authorization === 'Bearer new' ? 200 : 401).end('{}')
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const outcome = await new ControlClient({ api: `http://127.0.0.1:${proxy.address().port}`, tokenFile })
    .call('POST /api/v1/reload')
    .then(
      () => 'accepted',
      ({ message }) => message,
    )
  proxy.close().closeAllConnections()
  rmSync(folder, { recursive: true })
  expect([requests, outcome]).toEqual([count, expect.stringMatching(end)])
})
