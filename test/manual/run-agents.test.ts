import { testHowTo } from './lab/page.ts'

testHowTo('run-agents', async (lab, page) => {
  await lab.add('agent-syd', '203.0.113.41')
  await lab.makePackage('windrose.deb', '1')
  await lab.installPackage('windrose.deb')
  await page.through('status --all')

  // Its own probes reach both servers: it alone cannot reach an endpoint, and so has one disagreement among two targets.
  await lab.on('internet').run(`nft 'table ip syd { chain packets {
    type filter hook input priority 0; ip saddr 203.0.113.41 ip daddr 192.0.2.10 reject; }; }'`)
  for (const server of ['ns1', 'ns2'])
    await lab.untilShown(server, 'windrose status --all', /^syd\/agent +voting .* ago +2 +\d+ +1 /m)
})
