import { RESOLVER, restartParent } from './lab/internet.ts'
import type { Lab } from './lab/lab.ts'
import type { Machine } from './lab/machine.ts'
import { testHowTo } from './lab/page.ts'

const DIRECTORY = 'https://acme.example.com:14000/dir'

/** Puts Pebble in the place of Let's Encrypt, with a resolver that keeps no old challenge. */
async function startAuthority(lab: Lab, clients: Machine[]) {
  const internet = lab.on('internet')
  await internet.run(`sed -i 's/notify no;/& max-cache-ttl 0; max-ncache-ttl 0;/' /etc/bind/named.conf`)
  await restartParent(internet)
  const pebble = { listenAddress: ':14000', certificate: 'web.crt', privateKey: 'web.key' }
  internet.write('pebble.json', JSON.stringify({ pebble }))
  await internet.run(
    `PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver ${RESOLVER}:53 &> pebble.log &`,
  )
  await lab.untilShown('operator', `curl -s ${DIRECTORY}`, /newOrder/)
  for (const client of clients) {
    client.write(
      '/etc/letsencrypt/cli.ini',
      `server = ${DIRECTORY}\nagree-tos\nnon-interactive\nregister-unsafely-without-email\n`,
    )
    await client.run(`lego() { command lego --server ${DIRECTORY} --accept-tos "$@"; }`)
  }
}

testHowTo('get-certificates', async (lab, page) => {
  const [operator, web1] = [lab.on('operator'), await lab.add('web1', '192.0.2.99')]
  await startAuthority(lab, [operator, web1])
  const namesIn = (machine, file) => machine.run(`openssl x509 -noout -ext subjectAltName -in ${file}`)
  await page.upTo('certbot certonly --manual')
  await lab.untilAccepted('web1.token')
  await page.through('IN CNAME')
  expect(await namesIn(operator, '/etc/letsencrypt/live/*/cert.pem')).toContain('DNS:www.gslb.example.com')
  expect(await namesIn(web1, '/etc/letsencrypt/live/*/cert.pem')).toContain('DNS:*.gslb.example.com')
  for (const machine of [operator, web1])
    expect(await namesIn(machine, '.lego/certificates/www.gslb.example.com.crt')).toContain('DNS:www.gslb.example.com')
  await web1.run('EXEC_PATH=./hook lego --dns exec -d shop.example.com --email ops@example.com run')
  expect(await namesIn(web1, '.lego/certificates/shop.example.com.crt')).toContain('DNS:shop.example.com')
  await lab.untilAnswered('_acme-challenge.www.gslb.example.com TXT', '')
})
