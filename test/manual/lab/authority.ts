import { RESOLVER, restartParent } from './internet.ts'
import type { Lab } from './lab.ts'
import type { Machine } from './machine.ts'

const DIRECTORY = 'https://acme.example.com:14000/dir'

/** Puts Pebble in the place of Let's Encrypt, with a resolver that keeps no old challenge. It validates each renewal again. */
export async function startAuthority(lab: Lab, clients: Machine[]) {
  const internet = lab.on('internet')
  await internet.run(`sed -i 's/notify no;/& max-cache-ttl 0; max-ncache-ttl 0;/' /etc/bind/named.conf`)
  await restartParent(internet)
  const pebble = { listenAddress: ':14000', certificate: 'web.crt', privateKey: 'web.key' }
  internet.write('pebble.json', JSON.stringify({ pebble }))
  await internet.run(
    `PEBBLE_AUTHZREUSE=0 PEBBLE_VA_NOSLEEP=1 PEBBLE_WFE_NONCEREJECT=0 pebble -config pebble.json -dnsserver ${RESOLVER}:53 &> pebble.log &`,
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
