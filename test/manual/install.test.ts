import { PARENT } from './lab/internet.ts'
import { testHowTo } from './lab/page.ts'

// `npm run release -- --verify` runs the steps with apt, and test/peers those with npm and Kubernetes.
testHowTo('install', async (lab, page) => {
  // As the package does.
  const host = await lab.add('host', '203.0.113.53')
  await host.run('cp /run/lab/checkout/deploy/debian/{windrose.yaml,*.zone} /etc/windrose/')
  host.merge('/etc/windrose/windrose.yaml', { health: { control: [`${PARENT}:53`] } })
  await host.run('systemctl start windrose')
  expect(await page.through('windrose query')).toContain('IN A 192.0.2.10')

  const untilBothChangesAreServed = () =>
    lab.untilShown('operator', 'dig @192.0.2.53 applied.gslb.example.com TXT +nsid', /"ns1".*"once"/s)
  await page.through('windrose status')
  await untilBothChangesAreServed()
  const before = lab.on('ns1').read('/run/lab/windrose.pid').trim()
  await page.through('windrose upgrade')
  await lab.untilShown('ns1', 'windrose status --all', new RegExp(`, pid (?!${before},)`))
  await untilBothChangesAreServed()
})
