import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('a-data-centre-is-gone', async (lab, page) => {
  const reconnect = await lab.cutOff('192.0.2.0/24')
  expect(await page.through('windrose status')).not.toMatch(/^survives the loss of fra/m)
  await page.through('windrose drain')
  await reconnect()
  await lab.untilShown('ns1', 'windrose status --check fra && echo healthy', /power is back.*^healthy$/ms)
  await lab.untilAnswered(LONDON, '198.51.100.10')
  await page.through('undrain')
  await lab.untilAnswered(LONDON, '192.0.2.10')
  await page.through('post-mortem.md')
})
