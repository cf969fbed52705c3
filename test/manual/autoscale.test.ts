import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('autoscale', async (lab, page) => {
  await lab.add('web1', '192.0.2.99')
  await page.upTo('endpoint add')
  expect(await lab.on('operator').run('stat -c %a web-fra.token')).toBe('640')
  expect(await lab.on('ns1').run('stat -c "%U %a" /etc/windrose/tokens.yaml')).toBe('windrose 600')
  await lab.untilAccepted('web-fra.token')
  await lab.setFailing('192.0.2.10', true)
  await page.through('endpoint add')
  await lab.untilAnswered(LONDON, '192.0.2.12')
  await page.through('endpoint remove')
  await lab.untilAnswered(LONDON, '198.51.100.10')
  await lab.setFailing('192.0.2.12', true)
  await page.through('curl')
  await lab.untilAnswered(LONDON, '192.0.2.13')
  await page.through('source retire')
  await lab.untilAnswered(LONDON, '198.51.100.10')
})
