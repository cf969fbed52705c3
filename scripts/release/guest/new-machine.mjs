// @ts-check
/** The life of a machine: from a bare Debian to a server with a store, through a reboot and a hang, and on as an agent. */
import { join } from 'node:path'
import { ROOT } from '../../run.mjs'
import { claim, claimEqual } from '../verify/outcome.mjs'
import { initFleet, listSecondStore, startSecondStore, untilServerWorks } from './fleet.mjs'
import { Guest, until } from './guest.mjs'

const INSTALL = 'apt install --yes ./windrose.deb'
const STORE = 'redis-server@windrose'

/** @type {import('./build.mjs').Built} */
const { image, deb } = JSON.parse(process.argv[2] ?? '')
const dir = initFleet(join(ROOT, 'packages/cli/bin/windrose.js'))
const guest = new Guest(image)

await guest.play(async () => {
  startSecondStore(dir)
  await guest.copy(deb, join(dir, 'ns1'), join(dir, 'agent-sin'))
  await setUpServer()
  await rebootWithLateNetwork()
  await hangMainThread()
  await purge('a server')
  await install()
  await guest.run('apt purge --yes windrose')
  await installWithPortTaken()
  await setUpAgent()
  await purge('an agent')
})

async function install() {
  const said = await guest.run(`systemctl is-active systemd-resolved; ${INSTALL}`)
  claim('an installation beside systemd-resolved reports no trouble', !/not start|could not/i.test(said), said)
  const answer = await guest.run('windrose query www.gslb.example --server 127.0.0.1:53')
  claim('the example answers', answer.includes('IN A 192.0.2.10'), answer)
}

async function setUpServer() {
  await guest.sync(dir, deb)
  await untilServerWorks(dir)
  await checkKernelSettings('after the installation')
  claimEqual('sync installs Redis, and starts the store', await stateOf(STORE), 'active enabled')
  const readPids = async () => `${await guest.show('windrose', 'MainPID')} ${await guest.show(STORE, 'MainPID')}`
  const pids = await readPids()
  const again = await guest.sync(dir, deb)
  claim('a second sync finds nothing to do', again.includes('nothing to do'), again)
  await guest.run('windrose setup ns1')
  claimEqual('a second setup restarts nothing', await readPids(), pids)
  // The download fails, because nothing listens at its source.
  const geo = await runGeoUpdate()
  claim('beside a server, the geo update runs', geo.includes('geo.mmdb'), geo)
}

async function rebootWithLateNetwork() {
  await guest.run(`printf '[Link]\\nActivationPolicy=manual\\nRequiredForOnline=yes\\n' >> /etc/systemd/network/eth0.network
cat > /etc/systemd/system/late-link.service <<END
[Unit]
After=network.target
Before=network-online.target
[Service]
Type=oneshot
ExecStart=sh -c 'sleep 5; ip link set eth0 up'
[Install]
WantedBy=multi-user.target
END
systemctl enable late-link`)
  await guest.reboot()
  for (const unit of [STORE, 'windrose']) {
    const state = await guest.show(unit, 'ActiveState', 'NRestarts')
    claimEqual(`after a reboot with a late network, ${unit} starts at the first try`, state, 'active 0')
  }
  await checkKernelSettings('after the reboot')
  await untilServerWorks(dir)
}

async function hangMainThread() {
  const pid = await guest.show('windrose', 'MainPID')
  // A signal would stop all threads. PTRACE_SEIZE and PTRACE_INTERRUPT stop one, and the tracer ends when the process does.
  const stopThread = `syscall(101, $_, ${pid}, 0, 0) == 0 or die $! for 0x4206, 0x4207; 1 while waitpid(${pid}, 0x40000000) > 0`
  await guest.run(`timeout 200 perl -e '${stopThread}'`)
  const next = await untilServerWorks(dir)
  const log = await guest.run('journalctl --boot --unit windrose --identifier systemd --output cat')
  const isRestarted = log.includes('Watchdog timeout') && String(next.pid) !== pid
  claim('the watchdog restarts a server whose main thread hangs', isRestarted, log)
}

async function installWithPortTaken() {
  await guest.run(
    `echo DNSStubListenerExtra=127.0.0.1 >> /etc/systemd/resolved.conf; systemctl restart systemd-resolved`,
  )
  const said = await guest.run(INSTALL)
  claim('if the example cannot start, the installation says why', /did not start:.*already in use/s.test(said), said)
}

async function setUpAgent() {
  await guest.run('windrose setup agent-sin')
  await until('the agent has written to a store', async () => listSecondStore(dir).includes(':agent:sin/agent'))
  claimEqual('setup starts an agent', await stateOf('windrose-agent'), 'active enabled')
  claimEqual("an agent's machine runs no server", await stateOf('windrose'), 'inactive disabled')
  const geo = await runGeoUpdate()
  claim('without a server, the geo update is skipped', /skipped/i.test(geo) && !geo.includes('geo.mmdb'), geo)
}

/** @param {string} role */
async function purge(role) {
  await guest.run('apt purge --yes windrose')
  // The drop-in with the source of the geo database is the test's own.
  const left =
    await guest.run(`find /etc /usr/lib /usr/share /var/lib /var/log -name windrose-geo.service.d -prune -o -name '*windrose*' -print
    pgrep --list-full --uid windrose,redis || true`)
  claimEqual(`the purge of ${role} leaves no file and no process`, left, '')
}

/** @param {string} when */
async function checkKernelSettings(when) {
  const values = await guest.run('sysctl --values net.core.rmem_max net.ipv4.ping_group_range | xargs')
  claimEqual(`the kernel settings are in force ${when}`, values, '4194304 0 2147483647')
}

/** Starts the update as its timer does, and returns the log of that run. */
function runGeoUpdate() {
  return guest.run(`since=$(date +%s); systemctl start windrose-geo || true
    journalctl --sync; journalctl --unit windrose-geo --since @$since --output cat`)
}

/** @param {string} unit */
function stateOf(unit) {
  return guest.show(unit, 'ActiveState', 'UnitFileState')
}
