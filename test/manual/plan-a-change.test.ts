import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('plan-a-change', async (lab, page) => {
  await page.through('windrose plan')
  expect(await page.through('--against')).toContain('checks.web.path is /helthz, was /healthz')
  await lab.untilAnswered(LONDON, '192.0.2.10')
})
