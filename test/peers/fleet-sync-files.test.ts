import { keepAsking } from '../manual/lab/keep-asking.ts'
import { Lab, SERVERS } from '../manual/lab/lab.ts'
import { describeAsRoot } from '../support/veth.ts'

describeAsRoot('while clients ask, "fleet sync"', () => {
  let lab: Lab
  let stopAsking: () => Promise<string[]>
  const run = (command) => lab.on('operator').run(command)
  const sync = (options = '') => run(`windrose fleet sync --yes ${options}`)
  const onEach = (command) => Promise.all([...SERVERS, 'agent-sin'].map((name) => lab.on(name).run(command)))
  beforeAll(async () => {
    lab = new Lab()
    await lab.boot()
    await lab.startFleet()
    await lab.add('client', '203.0.113.9')
    stopAsking = keepAsking(lab)
  }, 600_000)
  afterAll(() => lab.close())

  test('gives the servers a token, a receiver and a key, with one login each, and the agent none', async () => {
    await run('windrose keys token ci --role operate > ci.token && tsig-keygen fra > shared/fra.key')
    lab.on('operator').merge('shared/receivers.yaml', { notify: [{ url: 'https://hooks.example.com/oncall' }] })
    const updates = [{ tsig: 'fra.key', site: 'fra', names: ['www'] }]
    lab.on('operator').merge('gslb/gslb.yaml', { zones: { 'gslb.example.com': { updates } } })
    await onEach(': > /run/lab/sshd.log')
    expect(await sync()).toContain('gslb/ differs from the configuration in force')
    expect(await onEach('grep -c Accepted /run/lab/sshd.log')).toEqual(['1', '1', '1'])
    expect(await onEach('cat /etc/windrose/* | grep -cE "^ci:|oncall|^key" || true')).toEqual(['3', '3', '0'])
    await lab.untilAccepted('ci.token')
    await run('windrose apply gslb/gslb.yaml --yes')
    expect(await sync()).toBe('nothing to do on the machines')
  }, 600_000)

  test('deletes a key only by its name, and only when nothing needs it', async () => {
    await run('rm shared/fra.key')
    await expect(sync()).rejects.toThrow('shared/fra.key is missing')
    await expect(sync('--remove shared/fra.key')).rejects.toThrow('has its former files again')
    await run('sed -i "/updates:/,\\$d" gslb/gslb.yaml && windrose apply gslb/gslb.yaml --yes')
    await sync('--remove shared/fra.key')
    expect(await onEach('ls /etc/windrose | grep -c fra.key || true')).toEqual(['0', '0', '0'])
  }, 600_000)

  test('does not bring back a token that was deleted by hand on one server', async () => {
    await lab.on('ns1').run(`sed -i '/^ci:/,/sha256:/d' /etc/windrose/tokens.yaml`)
    await lab.untilShown('ns1', 'cat /var/lib/windrose/access.json', /"revocations": ?\{\s*"/)
    expect(await sync()).toContain('In the tokens of ns2, remove ci')
    expect(await run('cat shared/tokens.yaml')).not.toMatch(/^ci:/m)
    expect(await onEach('grep -cs ^ci: /etc/windrose/tokens.yaml || true')).toEqual(['0', '0', ''])
  }, 600_000)

  test('names the error of a receiver, and leaves the servers as they were', async () => {
    await run('cp shared/receivers.yaml kept')
    lab
      .on('operator')
      .merge('shared/receivers.yaml', { notify: [{ url: 'https://hooks.example.com/', format: 'slak' }] })
    await expect(sync()).rejects.toThrow(/notify\[0\].format.*former files again/s)
    await run('mv kept shared/receivers.yaml')
    expect(await sync()).not.toContain('differ')
  }, 600_000)

  test('fetches what was made on the machines', async () => {
    for (const name of SERVERS) lab.on(name).write("/etc/windrose/it's here", 'both')
    lab.on('ns2').merge('/etc/windrose/windrose.yaml', { server: { nsid: 'two' } })
    expect(await sync()).toContain('3 files differ')
    expect(await sync('--fetch ns1 ns2')).toMatch(/\nnothing to do on the machines$/)
    expect(await run('cat shared/it* ns2/windrose/windrose.yaml')).toMatch(/^both.*nsid: two/s)
  }, 600_000)

  test('has lost no query', async () => {
    expect(await stopAsking()).toEqual([])
  })
})
