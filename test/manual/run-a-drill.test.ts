import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('run-a-drill', async (lab, page) => {
  await page.through('--dry-run')
  await lab.untilAnswered(LONDON, '192.0.2.10')
  // The drill occupies the operator's terminal.
  await Promise.all([
    page.through('--report'),
    lab.untilShown('internet', `dig @198.51.100.53 +short ${LONDON}`, /^198\.51\.100\.10$/m),
  ])
  expect(lab.on('operator').read('drill.md')).toContain('In force at fra/ns1, iad/ns2')
  await lab.untilAnswered(LONDON, '192.0.2.10')
})
