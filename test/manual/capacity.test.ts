import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('capacity', async (lab, page) => {
  await page.through('windrose apply')
  await lab.untilShown('operator', 'windrose status --all', /3,?200|4,?000/)
  lab.on('internet').write('192.0.2.10.load', '100')
  lab.on('internet').write('198.51.100.10.load', '100')
  await page.through('windrose status')
  await lab.untilAnswered(LONDON, '192.0.2.10')

  lab.on('internet').write('192.0.2.10.load', '2000')
  lab.on('operator').write('questions', `@192.0.2.53 +short ${LONDON}\n`.repeat(20))
  await lab.untilShown('operator', 'dig -f questions', /^198\.51\.100\.10$/m)
})
