import { testHowTo } from './lab/page.ts'

const LONDON = '+subnet=81.2.69.0/24'

testHowTo('add-a-service', async (lab, page) => {
  await page.upTo('windrose apply')
  await lab.setFailing('192.0.2.30', true)
  await expect(lab.on('operator').run('windrose apply gslb/gslb.yaml --yes')).rejects.toThrow(
    /status 503.*not applied/s,
  )
  await lab.setFailing('192.0.2.30', false)

  // The finished file differs from that of `init` only by what the page adds.
  expect(await page.through('new service shop')).not.toMatch(/warning|removed|, was (?!not set)/)
  await lab.untilAnswered(`shop.gslb.example.com ${LONDON}`, '192.0.2.30')
  await lab.untilAnswered(`www.gslb.example.com ${LONDON}`, '192.0.2.10')

  await page.through('IN CNAME')
  await lab.untilShown('operator', 'dig +short shop.example.com', /^shop\.gslb\.example\.com\.\n[\d.]+\.30$/m)
  await page.through('verify the shop')
  await lab.untilAnswered('shop.gslb.example.com TXT', 'verification=4711')
})
