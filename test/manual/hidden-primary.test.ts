import { testHowTo } from './lab/page.ts'

const DOCS = 'docs.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('hidden-primary', async (lab, page) => {
  const primary = await lab.add('primary', '203.0.113.60')
  await page.through('systemctl restart')
  await lab.untilShown('primary', 'dig @127.0.0.1 +short applied.gslb.example.com TXT', /once/)
  await page.through('nsupdate')
  await lab.untilAnswered(DOCS, '192.0.2.10 www.gslb.example.com.')
  await primary.run('systemctl stop named')
  await lab.setFailing('192.0.2.10', true)
  await lab.untilAnswered(DOCS, '198.51.100.10 www.gslb.example.com.')
})
