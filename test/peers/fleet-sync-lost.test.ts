import { rmSync } from 'node:fs'
import { followSteps, syncWithKills } from '../manual/lab/follow-steps.ts'
import { keepAsking } from '../manual/lab/keep-asking.ts'
import { Lab } from '../manual/lab/lab.ts'
import { nameHost, requireSudo } from '../manual/lab/ssh.ts'
import { describeAsRoot } from '../support/veth.ts'

const NS1 = '192.0.2.53/10.0.1.5'
const NS2 = '198.51.100.53/10.0.2.5'
const NS3 = '192.0.2.54/10.0.1.6'
const PACKAGE = '--package ~/windrose.deb'

describeAsRoot('behind NAT, through sudo, and killed after each step, "fleet sync"', () => {
  let lab: Lab
  const operator = () => lab.on('operator')
  beforeAll(async () => {
    lab = new Lab()
    await lab.boot({ ns1: NS1, ns2: NS2, ns3: NS3, 'agent-sin': '203.0.113.40', client: '203.0.113.9' })
    await requireSudo(lab.on('ns2'))
    // Each script is an argument of flock, which other users can see.
    lab.on('ns2').write('/run/lab/bin/flock', '#!/bin/sh\necho "$@" >> /run/lab/sudo.log\nexec /usr/bin/flock "$@"\n')
    await lab.on('ns2').run('chmod +x /run/lab/bin/flock')
    nameHost(lab.folder, 'ns2', '198.51.100.53', 'admin')
    // The agent has no such user, and only its address leads to ns3.
    nameHost(lab.folder, 'agent-sin', '203.0.113.40', 'alice')
    rmSync(`${lab.folder}/hosts/ns3`)
    await lab.makePackage('windrose.deb', '1')
  }, 300_000)
  afterAll(() => lab.close())

  test('sets up a fleet, and does nothing the second time', async () => {
    await operator().run(`mkdir dns && cd dns && windrose init --zone gslb.example.com --site fra=192.0.2.10 --site iad=198.51.100.10 \
      --check https://www.example.com/healthz --servers fra=${NS1},iad=${NS2} --agent sin`)
    lab.nameControlServer('dns')
    await operator().run(`find . -type f | xargs sed -i 's/$/\\r/; 1s/^/\\xef\\xbb\\xbf/'`)
    expect(await operator().run(`windrose fleet sync ${PACKAGE} --dry-run`)).toContain(
      '1. Set up ns1, ns2 and agent-sin',
    )
    expect(await operator().shell(`windrose fleet sync ${PACKAGE}`)).toMatchObject({ code: 2 })
    expect(await lab.on('ns1').run('ls -A /etc/windrose')).toBe('')

    const { output } = await syncWithKills(lab, PACKAGE)
    expect(output).toContain('gslb.example.com. 300 IN NS ns1.gslb.example.com.')
    await followSteps(lab, output, ['check --production'])
    await lab.untilShown('operator', 'windrose status --all', /^(?=.*iad\/ns2)(?=.*sin\/agent)(?=.*all healthy)/s)
    await lab.untilShown('client', 'dig +short www.gslb.example.com', /^[\d.]+\s*$/)
    expect(await operator().run(`windrose fleet sync ${PACKAGE}`)).toBe('nothing to do on the machines')
  }, 900_000)

  test('distrusts a lost server although the agent is away, and replaces it with all that the fleet has got since', async () => {
    const ns2 = lab.on('ns2')
    await ns2.run('windrose keys token late --role read > /run/lab/shared/late.token')
    ns2.merge('/etc/windrose/windrose.yaml', { notify: [{ url: 'https://hooks.example.com/oncall' }] })
    ns2.write("/etc/windrose/it's $(a) key", 'shared')
    await operator().run(`cp -a ~/dns ~/stale && echo 'colleague IN TXT "kept"' >> ~/stale/gslb/gslb.example.com.zone &&
      windrose apply ~/stale/gslb/gslb.yaml --yes`)
    await lab.on('ns1').run('systemctl kill --signal=KILL windrose redis-server@windrose')
    const logins = lab.on('ns1').read('/run/lab/sshd.log')

    await operator().run('windrose fleet remove ns1 --lost')
    nameHost(lab.folder, 'agent-sin', '203.0.113.40\n  Port 1')
    const first = await operator().shell('windrose fleet sync --yes')
    expect(first).toMatchObject({
      code: 3,
      output: expect.stringMatching(/all Redis passwords.*error: agent-sin is left out/s),
    })
    expect(ns2.read('/etc/windrose/fleet.yaml')).not.toContain('ns1')
    await followSteps(lab, first.output, ['check --production'])
    nameHost(lab.folder, 'agent-sin', '203.0.113.40')

    const stopAsking = keepAsking(lab)
    await operator().run(`windrose fleet add --server fra=${NS3} --store`)
    const { steps, output } = await syncWithKills(lab, PACKAGE)
    expect(steps[0]).toMatch(/^agent-sin: Remove the public key/)
    await followSteps(lab, output, ['check --production'])
    await lab.untilShown('client', 'dig @192.0.2.54 +short gslb.example.com NS | sort | xargs', /^ns2\S+ ns3\S+$/m)
    await lab.untilShown('client', 'dig @192.0.2.54 colleague.gslb.example.com TXT', /"kept"/)
    const status = await operator().run(
      'windrose status --all --api https://192.0.2.54:8053 --token-file /run/lab/shared/late.token',
    )
    expect(status.match(/^rediss:\S+ +up /gm)).toHaveLength(2)
    expect(await lab.on('ns3').run('cat /etc/windrose/{it*,windrose.yaml}')).toMatch(/^shared.*hooks.example.com/s)
    expect(await operator().run('windrose fleet sync')).toMatch(/ns2 keeps its own.*ns3 keeps its own.*5 files differ/s)
    await operator().run('windrose config pull gslb && windrose fleet sync --fetch ns2 ns3 --yes')
    expect(await operator().run(`windrose fleet sync ${PACKAGE}`)).toBe('nothing to do on the machines')
    expect([await stopAsking(), lab.on('ns1').read('/run/lab/sshd.log')]).toEqual([[], logins])
  }, 1_200_000)

  test('changes nothing for a stale folder, although the lost server is back', async () => {
    const before = await lab.on('ns2').run('md5sum /etc/windrose/* /etc/redis/*')
    expect(await operator().shell(`windrose fleet sync --dir ~/stale --yes ${PACKAGE}`)).toMatchObject({
      code: 1,
      output: expect.stringMatching(/also has ns3.*ns1 was removed from the fleet.*0 steps done/s),
    })
    expect(await lab.on('ns2').run('md5sum /etc/windrose/* /etc/redis/*')).toBe(before)
  }, 300_000)

  test("has put no secret into a command, has left no copy behind, and has kept the authority's key", async () => {
    const secretOf = (file) =>
      operator()
        .read(`dns/${file}`)
        .match(/[\w+/-]{43,}/)[0]
    const commands = lab.on('ns2').read('/run/lab/sudo.log')
    expect(commands).toContain('distrust')
    for (const file of [
      'ns2/windrose/fleet.key',
      'ns2/windrose/redis.password',
      'ns3/windrose/redis.password',
      'operator/admin.token',
    ])
      expect(commands).not.toContain(secretOf(file))
    const find = (file) =>
      lab.on('ns3').run(`grep -rlsF -D skip -e '${secretOf(file)}' /etc/windrose /etc/redis /var/tmp ~ || true`)
    expect([
      await find('ns3/windrose/fleet.key'),
      await find('ns2/windrose/fleet.key'),
      await find('operator/ca.key'),
    ]).toEqual(['/etc/windrose/fleet.key', '', ''])
  })
})
