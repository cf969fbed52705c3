import { writeFileSync } from 'node:fs'
import { makeMmdb } from '../../packages/geo/src/testing/mmdb.ts'
import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

testHowTo('learn-from-users', async (lab, page) => {
  const operator = lab.on('operator')
  writeFileSync(operator.pathOf('shared/asn.mmdb'), makeMmdb({ '81.0.0.0/8': { autonomous_system_number: 64500 } }))
  await page.through('windrose apply')
  expect(operator.read('windrose.js')).toContain('windrose-rtt')
  await lab.untilAnswered(LONDON, '192.0.2.10')

  // Four networks in each /20 are too few, so the AS decides.
  const time = await operator.run('date "+%d/%b/%Y:%T %z"')
  const visit = (_, i) => `81.2.${64 + 4 * i}.9 - - [${time}] "GET /empty?windrose-rtt=fra:200,iad:90 HTTP/1.1" 200 0\n`
  operator.write('access.log', Array.from({ length: 16 }, visit).join(''))
  await page.through('explain')
  await lab.untilAnswered(LONDON, '198.51.100.10')
})
