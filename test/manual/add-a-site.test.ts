import { testHowTo } from './lab/page.ts'

const TOKYO = '+subnet=133.11.0.0/24'
const GRANT = { teams: { shop: { names: ['shop.gslb.example.com'], networks: ['192.0.2.0/24', '203.0.113.0/24'] } } }

const teamFile = (pools: string): string => `
services: { shop: { policy: nearest, checks: [web], pools: { ${pools} } } }
zones: { gslb.example.com: { steer: { shop: shop } } }
`

testHowTo('add-a-site', async (lab, page) => {
  const operator = lab.on('operator')
  const applyTeam = (pools: string): Promise<string> => {
    operator.write('shop/shop.yaml', teamFile(pools))
    return operator.run('windrose apply shop/shop.yaml --team shop --yes')
  }

  /** The share of 256 networks in Japan that get Tokyo. */
  async function shareOfTokyo(): Promise<number> {
    const queries = Array.from({ length: 256 }, (_, i) => `www.gslb.example.com +subnet=133.11.${i}.0/24\n`)
    operator.write('queries', queries.join(''))
    const addresses = (await operator.run('dig @192.0.2.53 +short +tries=5 -f queries')).split('\n')
    return addresses.filter((address) => address === '203.0.113.10').length / queries.length
  }

  // The finished file differs from that of `init` only by what the page adds.
  expect(await page.through('web in Tokyo')).not.toMatch(/warning|removed|, was /)
  expect(await shareOfTokyo()).toBe(0)
  await page.through('--share')
  expect(Math.abs((await shareOfTokyo()) - 0.25)).toBeLessThan(0.15)
  await page.through('undrain')
  await lab.untilAnswered(`www.gslb.example.com ${TOKYO}`, '203.0.113.10')

  await page.upTo('--dry-run')
  operator.merge('gslb/gslb.yaml', GRANT)
  await operator.run('windrose apply gslb/gslb.yaml --yes')
  await applyTeam('nrt: [203.0.113.30]')
  expect(await page.through('--dry-run')).toContain('clients of shop stay at nrt')
  await applyTeam('fra: [192.0.2.30], nrt: [203.0.113.30]')
  await lab.untilShown('operator', 'windrose deploy begin nrt --dry-run', /could begin now/)
  await page.upTo('Tokyo is closed')
  expect(await shareOfTokyo()).toBe(0)

  await applyTeam('nrt: [203.0.113.30]')
  operator.merge('gslb/gslb.yaml', GRANT)
  await expect(operator.run('windrose apply gslb/gslb.yaml --yes')).rejects.toThrow('team shop no longer fit')
  await applyTeam('fra: [192.0.2.30], nrt: [203.0.113.30]')
  expect(await page.through('Tokyo is closed')).toMatch(
    /pools.nrt: left out: the platform has no site "nrt" \(remove the site from .*next apply fails: shop\n/s,
  )
  await page.through('undrain')
  await lab.untilAnswered(`shop.gslb.example.com ${TOKYO}`, '192.0.2.30')
  await lab.untilShown('operator', 'windrose status', /^all healthy/)
  await expect(applyTeam('fra: [192.0.2.31], nrt: [203.0.113.30]')).rejects.toThrow('there is no site "nrt"')
})
