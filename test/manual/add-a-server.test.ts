import { programIn } from '../support/release-build.ts'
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

  await page.upTo('fleet sync')
  const refusal = () => operator.run('! windrose fleet sync --package windrose.deb --yes')
  await lab
    .on('ns3')
    .run(`nft 'table ip closed { chain packets { type filter hook input priority 0; udp dport 53 reject; }; }'`)
  expect(await refusal()).toContain('no answer from 203.0.113.53:53: open that port')
  await lab.on('ns3').run('nft delete table ip closed')

  // A colleague applies after sync has read the zone, and before it pulls.
  const program = programIn('/run/lab/checkout')
  const colleague = `${program} config pull /srv/other && echo 'colleague IN TXT "kept"' >> /srv/other/gslb.example.com.zone && ${program} apply /srv/other/gslb.yaml --yes`
  lab.on('ns1').write('racing', `#!/bin/sh\nif [ "$2" = pull ]; then (${colleague}) >&2; fi\nexec ${program} "$@"\n`)
  await lab.on('ns1').run('chmod +x racing && ln -sf ~/racing /run/lab/bin/windrose')
  expect(await refusal()).toContain('another apply came in between')
  await lab.installCheckout('ns1')

  await followSteps(lab, await page.through('fleet sync'), SKIPPED)
  await lab.untilShown('ns3', 'windrose status --all', /^syd\/agent +voting/m)

  // The move is planned, so ns1 has both addresses for a while.
  await page.through('fleet move')
  await lab.addAddress('ns1', '192.0.2.55')
  const moved = await page.through('fleet sync')
  expect(moved).toContain('ns1 also answers on 192.0.2.53:53')
  await followSteps(lab, moved, SKIPPED)
  await lab.untilShown('client', 'dig @192.0.2.53 +short ns1.gslb.example.com', /^192.0.2.55\s*$/)
  expect(lab.on('agent-syd').read('/etc/default/windrose-agent')).toContain('rediss://192.0.2.55:6380')
  await lab.dropAddress('ns1', '192.0.2.53')
  expect(await operator.run('windrose fleet sync --yes')).toMatch(/Restart ns1 without a former address.*1 step done/s)
  await lab.untilShown('operator', 'windrose status', /all healthy/)

  // ns1 is stolen, and goes on running.
  await followSteps(lab, await page.through('fleet sync'), SKIPPED)
  await lab.untilShown('ns1', 'windrose status --all', /(^rediss:\S+ +(?!up| ).*\n){2}/m)
  await lab.untilShown('client', 'dig @192.0.2.54 colleague.gslb.example.com TXT', /"kept"/)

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
  expect(await operator.run('windrose fleet sync')).toContain('gslb/ differs')
  await operator.run('windrose config pull gslb')
  expect([await operator.run('windrose fleet sync'), await stopAsking()]).toEqual(['nothing to do on the machines', []])
  await lab.untilShown('operator', 'windrose status', /all healthy/)
})
