import { syncWithKills } from '../manual/lab/follow-steps.ts'
import { keepAsking } from '../manual/lab/keep-asking.ts'
import { ADDRESSES, Lab, SERVERS } from '../manual/lab/lab.ts'
import { buildRelease, LAST_RELEASE } from '../support/release-build.ts'
import { describeAsRoot } from '../support/veth.ts'

const MACHINES = ['ns1', 'ns2', 'agent-sin']

describeAsRoot('on the folder and the machines of the last release, "fleet sync"', () => {
  let lab: Lab
  let stopAsking: () => Promise<string[]>
  const sync = (options = '') => lab.on('operator').shell(`windrose fleet sync --yes ${options}`)
  const versions = () => Promise.all(MACHINES.map((name) => lab.on(name).run('dpkg-query --show windrose | cut -f2')))
  beforeAll(async () => {
    lab = new Lab()
    await lab.boot({ ...ADDRESSES, 'agent-syd': '203.0.113.41', client: '203.0.113.9' })
    const tree = buildRelease(LAST_RELEASE)
    await lab.makePackage('old.deb', '1', { tree })
    await lab.makePackage('new.deb', '2')
    await lab.installPackage('old.deb')
    await lab.installRelease('operator', tree)
    await lab.startFleet()
    await lab.installCheckout('operator')
    stopAsking = keepAsking(lab)
  }, 900_000)
  afterAll(async () => {
    await stopAsking?.()
    await lab.close()
  })

  test('finds nothing to do, and adds and removes a machine without an upgrade', async () => {
    expect(await sync()).toMatchObject({ code: 0, output: expect.stringMatching(/^nothing to do/) })
    await lab
      .on('operator')
      .run('windrose config pull gslb && windrose fleet add --agent syd && windrose fleet sync --yes --package old.deb')
    await lab.untilShown('ns2', 'windrose status --all', /^syd\/agent +voting/m)
    await lab.on('operator').run('windrose fleet remove agent-syd && windrose fleet sync --yes')
    expect(lab.on('ns2').read('/etc/windrose/removed-keys')).toMatch(/^agent:syd\/agent \S+\n$/)
    expect(await lab.on('agent-syd').shell('systemctl is-active windrose-agent')).toMatchObject({ code: 1 })
    // The pulled folder does not count as stale.
    await lab
      .on('operator')
      .run(`echo 'later IN TXT "x"' >> gslb/gslb.example.com.zone && windrose apply gslb/gslb.yaml --yes`)
  }, 900_000)

  test('installs nothing while the new program refuses the configuration of the last server', async () => {
    await lab.on('ns2').run('echo "wrong: key" >> /etc/windrose/windrose.yaml')
    expect(await sync('--package new.deb')).toMatchObject({
      code: 1,
      output: expect.stringMatching(/nothing is installed, because "windrose check" of 2 fails on ns2.*unknown key/s),
    })
    expect(await versions()).toEqual(['1', '1', '1'])
    await lab.on('ns2').run('sed -i /^wrong:/d /etc/windrose/windrose.yaml')
  }, 900_000)

  test('stops at the first server if the new version does not take over, also when it is run again', async () => {
    await lab.makePackage('bad.deb', '1.1', { script: 'echo "wrong: key" >> /etc/windrose/windrose.yaml' })
    expect(await sync('--package bad.deb')).toMatchObject({
      code: 1,
      output: expect.stringContaining('stopped at ns1: the new version has not taken over'),
    })
    expect(await sync('--package bad.deb')).toMatchObject({
      code: 1,
      output: expect.stringContaining('first repair or remove ns1'),
    })
    expect(await versions()).toEqual(['1.1', '1', '1'])
    await lab.on('ns1').run('sed -i /^wrong:/d /etc/windrose/windrose.yaml')
  }, 900_000)

  test('upgrades all machines, although apt is locked at first and it is killed after each', async () => {
    await lab
      .on('ns1')
      .run(`{ perl -MFcntl -e 'open $f, ">", "/var/lib/dpkg/lock-frontend"; fcntl $f, F_SETLK, $l = pack("s x62", F_WRLCK) or die;
      sleep 1 until \`pgrep -f "^apt-get install --yes"\`; sleep 3' & } 2> /dev/null`)
    const { steps } = await syncWithKills(lab, '--package new.deb')
    // An installation that has begun before a kill ends by itself, and then no run reports it.
    const replaced = steps.flatMap((step) => /^(.*): Replace/.exec(step)?.[1] ?? [])
    expect([replaced, await versions()]).toEqual([
      MACHINES.filter((name, i) => i === 0 || replaced.includes(name)),
      ['2', '2', '2'],
    ])
    await lab.untilShown('operator', 'windrose status --all', new RegExp(`^(?!.*${LAST_RELEASE}).*all healthy`, 's'))
    expect(await sync('--package old.deb')).toMatchObject({
      code: 1,
      output: expect.stringContaining('--allow-downgrade'),
    })
    expect(await versions()).toEqual(['2', '2', '2'])
  }, 900_000)

  test('installs an edit of the folder, takes a wrong one back, and starts a stopped agent', async () => {
    const own = 'ns2/windrose/windrose.yaml'
    const before = lab.on('ns2').read('/etc/windrose/windrose.yaml')
    lab.on('operator').merge(own, { server: { nsid: ['wrong'] } })
    expect(await sync()).toMatchObject({ code: 1, output: expect.stringContaining('its former files again') })
    expect(lab.on('ns2').read('/etc/windrose/windrose.yaml')).toBe(before)
    lab.on('operator').merge(own, { server: { nsid: 'edited' } })
    await lab.on('agent-sin').run('systemctl stop windrose-agent')
    expect(await sync()).toMatchObject({
      code: 0,
      output: expect.stringContaining('Start the stopped services of agent-sin'),
    })
    expect(await lab.on('ns2').run('dig @198.51.100.53 gslb.example.com SOA +nsid')).toContain('"edited"')
  }, 900_000)

  test('keeps a harmful edit from the next server, also at a retry, until it is taken back', async () => {
    const edit = (from, to) =>
      lab.on('operator').run(`sed -i 's/password_file: ${from}/password_file: ${to}/' ns?/windrose/windrose.yaml`)
    await edit('redis.password', 'tokens.yaml')
    expect(await sync()).toMatchObject({ code: 1, output: expect.stringMatching(/stopped at ns1.*take an edit back/s) })
    expect((await sync('--dry-run')).output).toContain('for ns2 yet: first repair or remove ns1')
    await edit('tokens.yaml', 'redis.password')
    expect(await sync()).toMatchObject({ code: 0, output: expect.stringContaining('Give ns1 the edited') })
  }, 900_000)

  test('has lost no query', async () => {
    expect(await stopAsking()).toEqual([])
  })

  test('goes back when it is asked to', async () => {
    await lab.on('operator').run('windrose fleet sync --yes --package old.deb --allow-downgrade')
    for (const name of SERVERS)
      await lab.untilShown(name, 'windrose status --all', new RegExp(`^(?=.*${LAST_RELEASE})(?=.*all healthy)`, 's'))
    expect(await versions()).toEqual(['1', '1', '1'])
  }, 900_000)
})
