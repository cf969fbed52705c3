import { readWritten } from '../testing/written-configuration.ts'

test.each([
  ['type: https, version: "2", headers: { Connection: Upgrade }', ['HTTP/2 forbids']],
  ['type: grpc, port: 50051, headers: { connection: close }', ['HTTP/2 forbids']],
  ['type: http, keep_connection: 1m, headers: { Connection: Close }', ['has no effect']],
  ['type: http, keep_connection: 1m, headers: { Connection: Upgrade, X-Door: close }', []],
  ['type: http, headers: { Connection: close }', []],
])('the check { %s } gets the messages %j', async (keys, texts) => {
  const { problems } = await readWritten(`checks: { a: { ${keys} } }\n`)
  expect(problems.filter(({ message }) => message.includes('header'))).toMatchObject(
    texts.map((text) => ({
      severity: text.includes('forbids') ? 'error' : 'warning',
      message: expect.stringContaining(text),
    })),
  )
})
