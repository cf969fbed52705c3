import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('drain-a-site', async (lab, page) => {
  await page.through('--dry-run')
  await lab.untilAnswered(LONDON, '192.0.2.10')
  await page.through('--wait')
  await lab.untilAnswered(LONDON, '198.51.100.10')
  await page.through('undrain')
  await lab.untilAnswered(LONDON, '192.0.2.10')
  await page.through('fra down')
  await lab.untilAnswered(LONDON, '198.51.100.10')
})
