import { PARENT_ZONE, restartParent } from './lab/internet.ts'
import { testHowTo } from './lab/page.ts'

testHowTo('delegate-a-zone', async (lab, page) => {
  // The fleet of the lab is already delegated.
  const internet = lab.on('internet')
  await internet.run(`sed -i /gslb/d ${PARENT_ZONE}`)
  await restartParent(internet)
  expect(await lab.on('operator').shell('windrose check --production')).toMatchObject({
    code: 1,
    output: expect.stringContaining('error: the parent has no name server'),
  })
  await page.through('CNAME')
  await lab.untilShown('operator', 'dig +short beta.example.com', /^(192\.0\.2|198\.51\.100)\.10$/m)
})
