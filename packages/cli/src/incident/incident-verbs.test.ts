import { once } from 'node:events'
import { createServer } from 'node:http'
import { incidentAt, second } from '../../../messages/src/testing/incident.ts'
import { reportWith, stranded } from '../../../messages/src/testing/incident-report.ts'
import { capture } from '../../../terminal/src/testing/capture.ts'
import { run } from '../run.ts'

/** Runs `windrose incident` against a server that has one response. */
async function incident(line: string, body: object = {}, status = 200) {
  let asked: URLSearchParams | undefined
  const server = createServer(({ url }, response) => {
    asked = new URLSearchParams(url!.split('?')[1])
    response.writeHead(status, { connection: 'close' }).end(JSON.stringify(body))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  try {
    const [given, captured] = capture()
    const code = await run(
      ['incident', ...line.split(' '), '--api', `http://127.0.0.1:${server.address().port}`],
      given,
    )
    return { code, asked, ...captured }
  } finally {
    server.close()
  }
}

test('the list covers a year, and says who had no healthy address and what may be missing', async () => {
  const services = [{ service: 'shop', moved: null, leftAt: null, unserved: ['shop in country:DE'] }]
  const incidents = [incidentAt('iad'), incidentAt('fra', { services, upAt: second(64) })]
  const { stdout, stderr, asked } = await incident('list --service shop', { incidents, notes: ['ns2 is away.'] })
  expect(asked.get('service')).toBe('shop')
  expect(Math.round((Date.now() - Date.parse(asked.get('from'))) / 86_400_000)).toBe(365)
  expect(stdout).toMatch(/^iad-1 .* ongoing +web +unknown\nfra-1 .* ~60 s +shop +shop in country:DE$/m)
  expect(stderr).toBe('note: ns2 is away.\n')
})

test('the list says if it is empty, or cut off', async () => {
  const { stdout } = await incident('list --since 999999999d', { incidents: [], notes: [] })
  expect(stdout).toBe('no incident is recorded in the last 999999999d\n')
  expect((await incident('list', { incidents: Array(1000).fill(incidentAt()), notes: [] })).stderr).toContain(
    'newest 1,000',
  )
})

test('the report of 1,000 services is short in a terminal, and whole as Markdown and JSON', async () => {
  const report = reportWith({ services: Array.from({ length: 1000 }, (_, i) => stranded(`s${i}`)) })
  const lines = (await incident('show fra-1', report)).stdout.split('\n')
  expect(lines.slice(0, 5)).toContain('997 more groups of clients had no healthy address.')
  expect(lines).toContain('and 940 more rows: --markdown and --json list all')
  expect(lines.length).toBeLessThan(150)
  expect((await incident('show fra-1 --markdown', report)).stdout).toContain('| s999 | 11:12:00 |')
  expect(JSON.parse((await incident('show fra-1 --json', report)).stdout)).toEqual(report)
})

test('a long action is shortened in a terminal, and whole as Markdown', async () => {
  const text = 'x'.repeat(500)
  const report = reportWith({ actions: [{ at: second(1), by: 'alice', text }] })
  expect((await incident('show fra-1', report)).stdout).toMatch(/alice +x{119}\u2026$/m)
  expect((await incident('show fra-1 --markdown', report)).stdout).toContain(text)
})

test.each([
  ['show fra-1', String.raw`<b>|[a](b)\n# c\u001b`],
  ['show fra-1 --markdown', String.raw`\<b\>\|\[a\](b)\n# c\u001b`],
])('the text of users stays text in "incident %s"', async (line, shown) => {
  const text = '<b>|[a](b)\n# c\u001b'
  const report = reportWith({ title: text, reason: text, actions: [{ at: second(1), by: text, text }] })
  expect((await incident(line, report)).stdout.split(shown)).toHaveLength(5)
})

test.each([['show a', 404, 'no incident "a"', 'no incident "a"']])(
  '"incident %s" explains the response %i, %s',
  async (line, status, detail, message) => {
    expect(await incident(line, { detail }, status)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(message),
    })
  },
)

test.each([
  ['list --since 7', 2, 'add a unit'],
  ['show a --json --markdown', 2, 'cannot be used with'],
  ['show ..', 1, 'invalid id ".."'],
])('"incident %s" is refused without a request', async (line, code, message) => {
  expect(await incident(line)).toMatchObject({ code, asked: undefined, stderr: expect.stringContaining(message) })
})

test('the list gives only a lower bound for an incident whose record breaks off', async () => {
  const incidents = [incidentAt('fra', { upAt: second(64), isEndUnknown: true })]
  expect((await incident('list', { notes: [], incidents })).stdout).toContain('at least 60 s')
})
