import { followSteps } from './lab/follow-steps.ts'
import { keepAsking } from './lab/keep-asking.ts'
import { testHowTo } from './lab/page.ts'

const SKIPPED = ['check --production']

testHowTo('add-a-server', async (lab, page) => {
  const operator = lab.on('operator')
  const machines = { ns3: '203.0.113.53', ns4: '192.0.2.54', 'agent-syd': '203.0.113.41', client: '203.0.113.9' }
  for (const [name, address] of Object.entries(machines)) await lab.add(name, address)
  await lab.makePackage('windrose.deb', '1')
  await lab.installPackage('windrose.deb')
  const stopAsking = keepAsking(lab)

  await followSteps(lab, await page.through('fleet sync'), SKIPPED)
  await lab.untilShown('ns3', 'windrose status --all', /^syd\/agent +voting/m)

  // ns1 is stolen, and goes on running.
  await followSteps(lab, await page.through('fleet sync'), SKIPPED)
  await lab.untilShown('ns1', 'windrose status --all', /(^rediss:\S+ +(?!up| ).*\n){2}/m)
  await lab.untilShown('client', 'dig @192.0.2.54 applied.gslb.example.com TXT', /"once"/)

  await followSteps(lab, await page.through('fleet sync'), SKIPPED)
  await page.through('fleet sync')
  await lab.untilShown('client', 'dig @198.51.100.53 +short gslb.example.com NS | sort | xargs', /^ns3\S+ ns4\S+$/m)
  const progress = JSON.parse(operator.read('ns2.removed/sync.json'))
  expect(progress.forgottenAt - Date.now()).toBeGreaterThan(3_000_000)
  operator.write('ns2.removed/sync.json', JSON.stringify({ ...progress, forgottenAt: Date.now() }))
  await page.through('fleet sync')

  expect(await lab.on('ns2').run('pgrep --uid windrose,redis || echo none')).toBe('none')
  expect(
    lab
      .on('agent-syd')
      .read('/etc/windrose/fleet.yaml')
      .match(/\w+\/\w+(?=:)/g),
  ).toEqual(['fra/ns4', 'sin/ns3', 'syd/agent'])
  expect([await operator.run('windrose fleet sync'), await stopAsking()]).toEqual(['nothing to do on the machines', []])
  await lab.untilShown('operator', 'windrose status', /all healthy/)
})
