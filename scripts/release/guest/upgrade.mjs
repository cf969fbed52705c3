// @ts-check
/** A server with a store, which was set up with the package and the steps of an earlier release, gets this package. */
import { createSocket } from 'node:dgram'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { claim, claimEqual } from '../verify/outcome.mjs'
import { initFleet, startSecondStore, untilServerWorks } from './fleet.mjs'
import { ADDRESS, Guest, until } from './guest.mjs'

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
  // These are steps 3 and 4 of its NEXT-STEPS.txt.
  await guest.run(`apt update; apt install --yes redis-server ./windrose.deb; cd ns1
    install -o redis -g redis -m 600 redis/* /etc/redis/
    systemctl enable --now ${STORE}
    install -o windrose -g windrose -m 600 windrose/* /etc/windrose/
    systemctl restart windrose`)
  await guest.run(`windrose drain iad --reason kept
    echo '# edited' | tee -a /etc/default/windrose-agent /etc/default/windrose-geo
    printf 'net.ipv4.ping_group_range = 0 65535\\nvm.swappiness = 7\\n' > /etc/sysctl.d/50-own.conf`)
  // The store starts without its address, as at a boot with a late network. That is quicker than another boot.
  await guest.run(`ip address del ${ADDRESS.guest}/24 dev eth0
    systemctl restart ${STORE} || true
    timeout 60 sh -c 'until systemctl --quiet is-failed ${STORE}; do sleep 1; done' || true
    ip address replace ${ADDRESS.guest}/24 dev eth0`)
  claimEqual('the store of the earlier release gives up', await guest.show(STORE, 'ActiveState'), 'failed')
}

async function upgrade() {
  const listFiles = () =>
    guest.run('stat -c "%n %U %a %i %z" /etc/windrose/* /etc/redis/*windrose* /etc/default/windrose*')
  const [files, pid] = [await listFiles(), await guest.show('windrose', 'MainPID')]
  // Without input, dpkg fails at a prompt.
  const said = await guest.sync(dir, deb)
  claim('sync upgrades the machine, and dpkg asks nothing', said.includes('1 step done'), said)
  claimEqual('the upgrade touches no file of the machine', await listFiles(), files)
  claimEqual('the upgrade starts the failed store', await guest.show(STORE, 'ActiveState'), 'active')
  const values = await guest.run('sysctl --values net.core.rmem_max net.ipv4.ping_group_range vm.swappiness | xargs')
  claimEqual("the administrator's kernel setting wins, and no other is applied", values, '4194304 0 65535 60')
  const status = await untilServerWorks(dir)
  claim('the new server has the drain', String(status.pid) !== pid && status.overrides[0]?.reason === 'kept')

  // The earlier unit had no watchdog. The new one must not kill a successor that systemd has not started itself.
  await guest.run('sleep 130')
  const server = await guest.show('windrose', 'MainPID')
  claimEqual("the new server outlives the watchdog's time", server, String(status.pid))

  const store = await guest.show(STORE, 'MainPID')
  await guest.run('dpkg-reconfigure --frontend noninteractive windrose')
  claimEqual('the next upgrade does not restart the running store', await guest.show(STORE, 'MainPID'), store)
}

/**
 * Sends ten queries a second, each once. An answer may come late, because the guest is slow.
 * @param {() => Promise<void>} action
 */
async function underQueries(action) {
  // This is all of a query for the A records of www.gslb.example, except its id.
  const query = Buffer.from('\0\0\0\x01\0\0\0\0\0\0\x03www\x04gslb\x07example\0\0\x01\0\x01', 'latin1')
  const socket = createSocket('udp4')
  /** @type {Set<number>} */
  const waiting = new Set()
  let sent = 0
  socket.on('message', (response) => {
    const [rcode, answers] = [response.readUInt16BE(2) & 15, response.readUInt16BE(6)]
    if (rcode === 0 && answers > 0) waiting.delete(response.readUInt16BE(0))
  })
  const send = () => {
    waiting.add(++sent)
    socket.send([Buffer.of(sent >> 8, sent & 255), query], 53, ADDRESS.guest)
  }
  await until('the earlier server answers', async () => {
    waiting.clear()
    send()
    await sleep(1000)
    return waiting.size === 0
  })
  const timer = setInterval(send, 100)
  await action().finally(() => clearInterval(timer))
  for (let seconds = 0; seconds < 30 && waiting.size > 0; seconds++) await sleep(1000)
  claim(`the upgrades lose none of ${sent} queries`, waiting.size === 0, `${waiting.size} are lost`)
}
