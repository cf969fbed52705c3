import { testHowTo } from './lab/page.ts'

testHowTo('xdp', async (lab, page) => {
  // Frames on a real wire have finished checksums.
  await lab.on('internet').run('ethtool -K ns1 tx off')
  await page.through('windrose status')
  // Only AF_XDP can answer now.
  await lab
    .on('ns1')
    .run(`nft 'table ip closed { chain packets { type filter hook input priority 0; udp dport 53 drop; }; }'`)
  await lab.untilAnswered('applied.gslb.example.com TXT', 'once')
  await lab.untilAnswered('applied.gslb.example.com TXT +tcp', 'once')
  await lab.untilShown('ns1', 'windrose status --json', /"xdp-eth0-0",\s*"queries": ?[1-9]/)
})
