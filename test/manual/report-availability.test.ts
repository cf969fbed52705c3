import { testHowTo } from './lab/page.ts'

testHowTo('report-availability', async (lab, page) => {
  await lab.untilShown('operator', 'windrose availability', /^web +[\d.]+ %/m)
  await page.through('availability.json')
  expect(JSON.parse(lab.on('operator').read('availability.json')).services[0].measuredSeconds).toBeGreaterThan(0)
})
