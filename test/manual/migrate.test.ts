import { testHowTo } from './lab/page.ts'

const ZONE = '$TTL 60\n@ SOA ns hostmaster 1 7200 900 604800 60\n@ NS ns\nns A 203.0.113.53\n'
const GDNSD = `options => { listen => 203.0.113.53, run_dir => /run/gdnsd, state_dir => /run/gdnsd-state }
plugins => { simplefo => { shop => { service_types => up, primary => 192.0.2.20, secondary => 198.51.100.20 } } }
`
const OCTODNS = `providers: { files: { class: octodns.provider.yaml.YamlProvider, directory: ./config } }
zones: { shop.example.com.: { sources: [files], targets: [] } }
`
const ROUTE53 = [
  ['shop.example.com.', 'SOA', 'ns.example.com. hostmaster.example.com. 1 7200 900 604800 60'],
  ['shop.example.com.', 'NS', 'ns.example.com.'],
  ['www.shop.example.com.', 'A', '192.0.2.20'],
].map(([Name, Type, Value]) => ({ Name, Type, TTL: 60, ResourceRecords: [{ Value }] }))

testHowTo('migrate', async (lab, page) => {
  const old = await lab.add('old-ns', '203.0.113.53')
  old.write('/etc/gdnsd/config', GDNSD)
  old.write('/etc/gdnsd/zones/shop.example.com', `${ZONE}www 60 DYNA simplefo!shop\n`)
  await old.run('gdnsd start > log 2>&1 &')
  await lab.untilShown('old-ns', 'cat log', /DNS listeners started/)
  const operator = lab.on('operator')
  await page.through('import gdnsd')
  const imported = operator.read('gslb/shop/windrose.yaml')
  await page.through('policy: failover')
  // The finished file of the page is what the import wrote, without its comment and `listen`.
  expect(operator.read('gslb/shop/windrose.yaml')).toBe(imported.replace(/^#.*\n\nlisten: .*\n\n/, ''))
  await page.upTo('import route53')
  await lab.untilShown('operator', 'dig +short www.shop.example.com', /^192\.0\.2\.20$/m)
  await lab.untilAnswered('applied.gslb.example.com TXT', 'once')

  operator.write('sets.json', JSON.stringify({ ResourceRecordSets: ROUTE53 }))
  operator.write('checks.json', '{ "HealthChecks": [] }')
  operator.write('config/production.yaml', OCTODNS)
  operator.write('config/shop.example.com.yaml', 'www: { type: A, value: 192.0.2.20 }\n')
  operator.write('shop.example.com.zone', `${ZONE}www LUA A "pickrandom({'192.0.2.20', '192.0.2.21'})"\n`)
  for (const source of ['route53', 'octodns', 'powerdns']) {
    await page.through(`import ${source}`)
    await operator.run(`windrose check from-${source}/windrose.yaml`)
    expect(await operator.run(`grep -rh . from-${source}`)).toContain('192.0.2.20')
  }
})
