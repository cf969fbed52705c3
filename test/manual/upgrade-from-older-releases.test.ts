import { buildRelease } from '../support/release-build.ts'
import { type Lab, SERVERS } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

/** The fleet that `init` of 0.2.0 makes, with a revision and a drain in force. ns2 runs 0.3.0, so one fleet tests both upgrades. */
async function startEarlierFleet(lab: Lab): Promise<void> {
  const tree = buildRelease('3ca5e60c')
  const operator = lab.on('operator')
  for (const name of ['operator', 'ns1', 'agent-sin']) await lab.installRelease(name, tree)
  await lab.installRelease('ns2', buildRelease('bcc11872'))
  await operator.run(`windrose init --zone gslb.example.com --site fra=192.0.2.10 --site iad=198.51.100.10 \
    --check https://www.example.com/healthz --servers fra=192.0.2.53,iad=198.51.100.53 --agent sin`)
  lab.nameControlServer('.')
  const steps = operator.read('NEXT-STEPS.txt').split('\n\n')
  for (const name of [...SERVERS, 'agent-sin']) {
    await operator.run(`scp -r ${name}/* ${name}:`)
    const own = steps.filter((step) => new RegExp(`On each .*\\b${name}\\b`).test(step)).join('\n')
    for (const line of own.match(/(?<=^ {5})(?!apt ).*/gm)!) await lab.on(name).run(line)
  }
  await operator.run(
    'export WINDROSE_API=https://192.0.2.53:8053 WINDROSE_CA_FILE=$PWD/operator/ca.crt WINDROSE_TOKEN_FILE=$PWD/operator/admin.token',
  )
  await lab.untilShown('operator', 'windrose status --all', /^(?=.*iad\/ns2)(?=.*sin\/agent)(?=.*all healthy)/s)
  await operator.run(`echo 'applied IN TXT "once"' >> ns1/windrose/gslb.example.com.zone`)
  await operator.run('windrose apply ns1/windrose/windrose.yaml --yes --reason "first change"')
  await operator.run('windrose drain fra --reason maintenance')
}

testHowTo(
  '../upgrades/from-0.2.0',
  async (lab, page) => {
    const operator = lab.on('operator')
    await startEarlierFleet(lab)
    for (const name of ['operator', ...SERVERS, 'agent-sin']) await lab.installCheckout(name)
    for (const [name, version] of Object.entries({ ns1: '0.2.0', ns2: '0.3.0' })) {
      expect(await lab.on(name).run('windrose upgrade')).toContain(`upgraded from ${version}`)
      await lab.untilAnswered(LONDON, '198.51.100.10')
      await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
    }
    await lab.on('agent-sin').run('systemctl restart windrose-agent')

    await operator.run('windrose endpoint add web/iad/198.51.100.11')
    await lab.untilShown('operator', 'windrose status', /cannot write its votes/)
    await page.through('restart redis-server')
    await lab.untilShown('operator', 'windrose status --all', /^(?=.*sin\/agent)(?=.*all healthy)/s)
    expect(lab.on('ns2').read('/etc/redis/redis-windrose.conf')).toContain('maxmemory 512mb')

    await page.through('config pull')
    expect(operator.read('gslb/gslb.example.com.zone')).toContain('once')
  },
  { hasFleet: false, warmUp: true },
)
