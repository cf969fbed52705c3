import { testHowTo } from './lab/page.ts'

testHowTo('report-availability', async (lab, page) => {
  await lab.untilShown('operator', 'windrose availability', /^web +[\d.]+ %/m)
  await page.through('availability.csv')
  expect(lab.on('operator').read('availability.csv')).toMatch(/^web,\d{4}-\d\d-01,[\d-]+,[\d.]+,/m)
  expect(JSON.parse(lab.on('operator').read('availability.json')).services[0].measuredSeconds).toBeGreaterThan(0)
})
