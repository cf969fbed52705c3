// @ts-check
/** A server with a store, which was set up with the package of the last release, gets this package. */
import { join } from 'node:path'
import { claim, claimEqual } from '../verify/outcome.mjs'
import { initFleet, startSecondStore, untilServerWorks } from './fleet.mjs'
import { Guest } from './guest.mjs'
import { underQueries } from './under-queries.mjs'

const STORE = 'redis-server@windrose'

/** @type {Required<import('./build.mjs').Built>} */
const { image, deb, earlier } = JSON.parse(process.argv[2] ?? '')
const dir = initFleet(earlier.program)
const guest = new Guest(image)

await guest.play(async () => {
  startSecondStore(dir)
  await setUpEarlier()
  await underQueries(upgrade)
  await guest.run('windrose setup ns1')
  claim("setup takes the earlier release's folder", (await untilServerWorks(dir)).overrides.length === 1)
})

async function setUpEarlier() {
  await guest.copy(earlier.deb, join(dir, 'ns1'))
  await guest.run('apt update; apt install --yes ./windrose.deb; windrose setup ns1')
  await guest.run(`windrose drain iad --reason kept
    echo '# edited' | tee -a /etc/default/windrose-agent /etc/default/windrose-geo
    printf 'net.ipv4.ping_group_range = 0 65535\\nvm.swappiness = 7\\n' > /etc/sysctl.d/50-own.conf`)
  // systemd would start the store again, so it is told to give up.
  await guest.run(`mkdir -p /run/systemd/system/${STORE}.service.d
    printf '[Service]\\nRestart=no\\n' > /run/systemd/system/${STORE}.service.d/zz-give-up.conf
    systemctl daemon-reload
    systemctl kill --signal=KILL ${STORE}
    timeout 60 sh -c 'until systemctl --quiet is-failed ${STORE}; do sleep 1; done' || true
    rm /run/systemd/system/${STORE}.service.d/zz-give-up.conf`)
  claimEqual('the store has failed before the upgrade', await guest.show(STORE, 'ActiveState'), 'failed')
}

async function upgrade() {
  const listFiles = () =>
    guest.run('stat -c "%n %U %a %i %z" /etc/windrose/* /etc/redis/*windrose* /etc/default/windrose*')
  const files = await listFiles()
  const pid = await guest.show('windrose', 'MainPID')
  // Without input, dpkg fails at a prompt.
  const said = await guest.sync(dir, deb)
  claim('sync upgrades the machine, and dpkg asks nothing', said.includes('1 step done'), said)
  claimEqual('the upgrade touches no file of the machine', await listFiles(), files)
  claimEqual('the upgrade starts the failed store', await guest.show(STORE, 'ActiveState'), 'active')
  const values = await guest.run('sysctl --values net.core.rmem_max net.ipv4.ping_group_range vm.swappiness | xargs')
  claimEqual("the administrator's kernel setting wins, and no other is applied", values, '4194304 0 65535 60')
  const status = await untilServerWorks(dir)
  claim('the new server has the drain', String(status.pid) !== pid && status.overrides[0]?.reason === 'kept')

  // The watchdog must not kill a successor that systemd has not started itself.
  await guest.run('sleep 130')
  const server = await guest.show('windrose', 'MainPID')
  claimEqual("the new server outlives the watchdog's time", server, String(status.pid))

  const store = await guest.show(STORE, 'MainPID')
  await guest.run('dpkg-reconfigure --frontend noninteractive windrose')
  claimEqual('the next upgrade does not restart the running store', await guest.show(STORE, 'MainPID'), store)
}
