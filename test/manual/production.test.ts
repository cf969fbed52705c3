import { testHowTo } from './lab/page.ts'

testHowTo('production', async (lab, page) => {
  const operator = lab.on('operator')
  await page.upTo('windrose check --production')
  expect(await operator.run("windrose check --production --accept 'no_receiver=only a trial'")).toMatch(
    /because: only a trial.*: ready for production, 1 accepted finding/s,
  )
  await page.upTo('scp -p operator/')
  const scrape = 'curl -fs --cacert operator/ca.crt --oauth2-bearer "$(cat operator/admin.token)"'
  expect(await operator.run(`${scrape} https://192.0.2.53:8053/metrics`)).toContain('windrose_problems')
  expect(await operator.run('curl -fs http://192.0.2.53:9153/metrics || echo closed')).toBe('closed')
  expect(await lab.on('ns1').run('curl -fs http://127.0.0.1:9153/metrics')).toContain('windrose_problems')
  expect(await operator.run('stat -c %a operator/ns1.tar.gz')).toBe('600')

  await lab.untilShown(
    'operator',
    'windrose config show --api https://198.51.100.53:8053 --token-file bob.token',
    /services:/,
  )

  // The backup does not have this token, key and record.
  await lab.on('ns2').run('windrose keys token later --role read > later.token')
  await operator.run('scp root@ns2:later.token .')
  await operator.run('windrose keys dnssec generate gslb.example.com --dir shared/dnssec-keys')
  operator.merge('gslb/gslb.yaml', { zones: { 'gslb.example.com': { dnssec: { keys: 'dnssec-keys' } } } })
  await operator.run('windrose fleet sync --yes')
  await operator.run(`echo 'later IN TXT "kept"' >> gslb/gslb.example.com.zone`)
  await operator.run('windrose apply gslb/gslb.yaml --yes --reason "after the backup"')
  const rebuilt = await lab.add('ns1')
  await page.through('windrose history')
  await lab.untilAnswered('later.gslb.example.com TXT', 'kept')
  expect(await operator.run('dig @192.0.2.53 www.gslb.example.com +dnssec')).toContain('RRSIG')
  expect(await operator.run('windrose status --all --token-file later.token')).toContain('fra/ns1')
  expect(await operator.run('cat audit-*.json')).toContain('first change')

  // Years later, the authority and a token are about to end.
  await operator.run('openssl x509 -in operator/ca.crt -signkey operator/ca.key -days 5 -out ending.crt')
  rebuilt.write('/etc/windrose/ca.crt', operator.read('ending.crt'))
  rebuilt.merge('/etc/windrose/tokens.yaml', { admin: { expires: new Date(Date.now() + 86_400_000).toISOString() } })
  await lab.untilShown('operator', 'windrose check --production --json', /"ok": ?false.*certificate_ends.*token_ends/s)
})
