import { testHowTo } from './lab/page.ts'

testHowTo('guarantees', async (lab, page) => {
  await page.through('windrose apply')
  await lab.setFailing('192.0.2.10', true)
  await lab.untilAnswered('www.gslb.example.com +subnet=81.2.69.0/24', '198.51.100.10')
  await lab.untilAnswered('www.gslb.example.com +subnet=53.0.0.0/24', '192.0.2.10')
  expect(await lab.on('operator').run('windrose drain iad --dry-run')).toContain('guarantee')
})
