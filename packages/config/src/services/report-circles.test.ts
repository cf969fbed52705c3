import { listProblems, ZONE_FILE } from '../testing/written-configuration.ts'

/** Each name is steered by a service with one endpoint. `records` are added to the zone. */
async function problemsOf(
  kind: 'alias' | 'cname',
  targets: Readonly<Record<string, string>>,
  records = '',
): Promise<string> {
  const services = Object.values(targets).map(
    (target, i) => `  s${i}: { policy: nearest, pools: { fra: [{ ${kind}: ${target} }] } }\n`,
  )
  const steer = Object.keys(targets).map((name, i) => `"${name}": s${i}`)
  const yaml = `sites: { fra: { country: DE } }
services:
${services.join('')}zones: { example.org: { records: zone, steer: { ${steer} } } }
`
  return listProblems({ 'windrose.yaml': yaml, zone: ZONE_FILE + records })
}

test('an alias that leads back to itself is refused, as it could only be answered with SERVFAIL', async () => {
  const message = 'leads back to itself, or through more than 4 others'
  expect(await problemsOf('alias', { a: 'A.example.org' })).toContain(`services.s0.pools: A.example.org. ${message}`)
  expect(await problemsOf('alias', { a: 'b.example.org', b: 'a.example.org' })).toContain(
    `services.s1.pools: a.example.org. ${message}`,
  )
  expect(await problemsOf('alias', { '*.w': 'x.w.example.org' })).toContain(message)
})

test('up to four aliases may follow each other', async () => {
  const four = { a: 'b.example.org', b: 'c.example.org', c: 'd.example.org', d: 'e.example.org', e: 'cdn.example.net' }
  expect(await problemsOf('alias', four)).toBe('')
  expect(await problemsOf('alias', { ...four, e: 'f.example.org', f: 'cdn.example.net' })).toContain(
    'services.s0.pools',
  )
})

test('a CNAME endpoint that can lead back to itself is a warning with its position', async () => {
  const warning = (target: string): string =>
    `warning: services.s0.pools: ${target}. leads back to itself, or through more than 16 others`
  expect(await problemsOf('cname', { a: 'A.example.org' })).toMatch(/^windrose\.yaml:3:\d+: /)
  expect(await problemsOf('cname', { a: 'A.example.org' })).toContain(warning('A.example.org'))
  expect(await problemsOf('cname', { a: 'b.example.org', b: 'a.example.org' })).toContain(warning('b.example.org'))
  expect(await problemsOf('cname', { '*.app': 'x.app.example.org' })).toContain(warning('x.app.example.org'))
  const record = 'www CNAME a\n'
  expect(await problemsOf('cname', { a: 'www.example.org' }, record)).toContain(warning('www.example.org'))
})

test('a CNAME endpoint may name a host below its own wildcard, and other steered names', async () => {
  expect(await problemsOf('cname', { '*': 'ns1.example.org' })).toBe('')
  expect(await problemsOf('cname', { '*.app': 'x.b.app.example.org' }, 'y.b.app A 192.0.2.1\n')).toBe('')
  expect(await problemsOf('cname', { a: 'b.example.org', b: 'cdn.example.net' })).toBe('')
})
