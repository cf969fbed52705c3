import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('apply-a-change', async (lab, page) => {
  const operator = lab.on('operator')
  await page.through('new machine')
  await lab.untilAnswered(LONDON, '192.0.2.11')
  await page.through('rollback')
  await lab.untilAnswered(LONDON, '192.0.2.10')

  await page.upTo('fleet sync')
  await expect(operator.run('windrose apply gslb/gslb.yaml --yes')).rejects.toThrow('local configuration')
  expect(await page.through('config show')).toMatch(/- test\s+- -d\s+- \/srv/)

  await page.upTo('api()')
  await lab.untilAnswered(LONDON, '192.0.2.12')
  expect(operator.read('gslb/gslb.yaml')).toContain('192.0.2.12')
  // The server's user can read what root has pulled.
  await lab.on('ns1').run('windrose reload')

  await page.through('/rollouts')
  await lab.untilAnswered(LONDON, '192.0.2.13')
  await lab.untilShown('operator', 'api --json @change.json $WINDROSE_API/api/v1/rollouts', /has changed/)
})
