import { writeFileSync } from 'node:fs'
import { makeMmdb } from '../../packages/geo/src/testing/mmdb.ts'
import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'
const AMSTERDAM = 'www.gslb.example.com +subnet=145.100.0.0/24'
const BERLIN = {
  city: { names: { en: 'Berlin' } },
  subdivisions: [{ iso_code: 'BE' }],
  country: { iso_code: 'DE' },
  continent: { code: 'EU' },
  location: { latitude: 52.5, longitude: 13.4 },
}

testHowTo('steer-by-area', async (lab, page) => {
  const operator = lab.on('operator')
  await page.through('windrose apply')
  await lab.untilAnswered(LONDON, '198.51.100.10')
  await page.through('windrose apply')
  await lab.untilAnswered(AMSTERDAM, '192.0.2.99')
  await lab.untilAnswered(LONDON, '192.0.2.10')

  writeFileSync(operator.pathOf('shared/city.mmdb'), makeMmdb({ '53.0.0.0/24': BERLIN }))
  const [code] = /\w{4}-\w{4}-\w{4}/.exec(await page.through('dig'))
  await lab.untilShown('operator', `windrose explain ${code}`, /www\.gslb\.example\.com/)
})
