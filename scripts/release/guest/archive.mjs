// @ts-check
/** A machine without dpkg and apt, but with Valkey, is set up and upgraded from the archive, by a user whose sudo wants a password. */
import { join } from 'node:path'
import { ROOT } from '../../run.mjs'
import { claim, claimEqual } from '../verify/outcome.mjs'
import { initFleet, startSecondStore, untilServerWorks } from './fleet.mjs'
import { Guest } from './guest.mjs'
import { underQueries } from './under-queries.mjs'

const STORE = 'redis-server@windrose'
const LOGIN = { user: 'admin', password: `it's a "sudo" $ecret` }

/** @type {Required<import('./build.mjs').Built>} */
const { image, archives } = JSON.parse(process.argv[2] ?? '')
const dir = initFleet(join(ROOT, 'packages/cli/bin/windrose.js'))
const guest = new Guest(image)

await guest.play(async () => {
  startSecondStore(dir)
  await prepare()
  await setUp()
  await underQueries(upgrade)
  await guest.reboot()
  await untilServerWorks(dir)
  claimEqual('the store starts at boot', await guest.show(STORE, 'ActiveState', 'User'), 'active redis')
})

async function prepare() {
  await guest.copy(archives.valkey)
  await guest.run(`mkdir /opt/valkey; tar -xf valkey.tar -C /opt/valkey; ln -s /opt/valkey/bin/valkey-server /usr/local/bin/
    rm /usr/bin/dpkg* /usr/bin/apt* /usr/sbin/adduser /usr/bin/cmp
    useradd --create-home --groups sudo admin; cp -r .ssh ~admin/; chown -R admin: ~admin
    echo admin:${Buffer.from(LOGIN.password).toString('base64')} | while IFS=: read -r user word; do
      echo "$user:$(echo "$word" | base64 -d)" | chpasswd
    done`)
}

async function setUp() {
  const said = await guest.sync(dir, archives.first, LOGIN)
  claim(
    'sync asks once for the password, and does not show it',
    said.split('Password').length === 2 && !said.includes('ecret'),
    said,
  )
  await untilServerWorks(dir)
  claimEqual(
    'Valkey runs the store',
    await guest.run('ps -o user=,comm= -C valkey-server | xargs'),
    'redis valkey-server',
  )
  claimEqual('the kernel has its setting', await guest.run('sysctl --values net.core.rmem_max'), '4194304')
  const again = await guest.sync(dir, archives.first, LOGIN)
  claim('a second sync finds nothing to do', again.includes('nothing to do'), again)
}

async function upgrade() {
  await guest.run("windrose drain iad --reason kept; echo '# edited' >> /etc/default/windrose-geo")
  const listFiles = () => guest.run('stat -c "%n %U %a %i %z" /etc/windrose/* /etc/redis/* /etc/default/windrose*')
  const files = await listFiles()
  const pid = await guest.show('windrose', 'MainPID')
  const said = await guest.sync(dir, archives.next, LOGIN)
  claim('sync upgrades the machine', said.includes('1 step done'), said)
  claimEqual('the upgrade touches no file of the machine', await listFiles(), files)
  const status = await untilServerWorks(dir)
  claim('the new server has the drain', String(status.pid) !== pid && status.overrides[0]?.reason === 'kept')
  const left = await guest.run(`ls /usr/lib/windrose; readlink /proc/${status.pid}/exe`)
  claim('it runs the new version, and the former one is gone', /^\S+\+1\n\S+\+1\/node$/.test(left), left)
  const refusal = await guest.sync(dir, archives.first, LOGIN).catch(String)
  claim('sync refuses to go back', refusal.includes('--allow-downgrade'), refusal)
  const found = await guest.run(
    "journalctl --output verbose | grep -c '$ecret' || true; grep -rlF '$ecret' /etc /home /var/tmp /tmp || true",
  )
  claimEqual('no log and no file has the password', found, '0')
}
