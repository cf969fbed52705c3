import { syncWithKills } from './lab/follow-steps.ts'
import { keepAsking } from './lab/keep-asking.ts'
import { testHowTo } from './lab/page.ts'

testHowTo('recover-the-folder', async (lab, page) => {
  const operator = lab.on('operator')
  const ns2 = lab.on('ns2')
  await lab.add('client', '203.0.113.9')
  const members = operator.read('operator/members.yaml')
  const stopAsking = keepAsking(lab)
  await operator.run('mkdir /srv/lost && mv * /srv/lost')
  const askAsOldClient = () =>
    operator.shell('windrose status --ca-file /srv/lost/operator/ca.crt --token-file /srv/lost/operator/admin.token')

  const keys = ns2.read('/etc/windrose/fleet.yaml')
  ns2.write('/etc/windrose/fleet.yaml', `${keys}  syd/agent: ["${'A'.repeat(42)}E="]\n`)
  expect(await operator.run('! windrose fleet recover ns1 && ls')).toMatch(
    /agent:syd\/agent has no key on ns1 and agent-sin.*again\.$/s,
  )
  ns2.write('/etc/windrose/fleet.yaml', keys)

  for (const [words, text] of Object.entries({
    'agent-sin': 'no server runs on',
    client: 'is not set up',
    'ns1 --lost ns9': 'invalid lost machine',
  }))
    expect(await operator.run(`! windrose fleet recover ${words}`)).toContain(text)

  await page.through('fleet recover')
  expect(operator.read('operator/members.yaml')).toBe(members)
  await syncWithKills(lab)
  await page.through('windrose status')
  expect(await askAsOldClient()).toMatchObject({ code: 0 })
  await syncWithKills(lab, '--clients-trust-ca')
  await page.upTo('fleet renew')
  expect((await askAsOldClient()).output).toContain('certificate')

  const recovered = operator.read('operator/ca.crt')
  await page.through('--clients-trust-ca')
  expect(operator.read('operator/ca.crt')).not.toContain(recovered)
  for (const name of ['ns1', 'ns2', 'agent-sin'])
    expect(lab.on(name).read('/etc/windrose/ca.crt')).toBe(operator.read('operator/ca.crt'))
  await lab.untilShown('operator', 'windrose status --all', /^(?=.*sin\/agent +voting)(?=.*all healthy)/s)
  expect([await operator.run('windrose fleet sync'), await stopAsking()]).toEqual(['nothing to do on the machines', []])

  // The folder and a server are lost together, and the new machine gets its name and its address.
  await lab.add('ns1')
  await operator.run('rm -r *')
  expect((await operator.shell('windrose fleet recover ns2')).output).toContain('add --lost ns1')
  await operator.run('windrose fleet recover ns2 --lost ns1 && windrose fleet add --server ns1@fra=192.0.2.53 --store')
  await operator.run('windrose fleet sync --yes')
  await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
  await lab.untilAnswered('gslb.example.com NS', 'ns1.gslb.example.com. ns2.gslb.example.com.')
  await lab.untilShown('operator', 'windrose status', /all healthy/)
})
