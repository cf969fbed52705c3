import { testHowTo } from './lab/page.ts'

const LONDON = '+subnet=81.2.69.0/24'

testHowTo('teams', async (lab, page) => {
  const operator = lab.on('operator')
  await page.upTo('windrose plan')
  await lab.untilAccepted('shop.token')
  await page.through('windrose apply')
  await lab.untilAnswered(`shop.gslb.example.com ${LONDON}`, '192.0.2.30')
  await lab.untilAnswered('shop.gslb.example.com MX', '10 mail.example.com.')
  await expect(operator.run('windrose drain web/fra --reason test --token-file shop.token')).rejects.toThrow(
    'team shop',
  )
  const asShop = (command) => operator.run(`windrose ${command} --token-file shop.token`)
  await operator.run(': > empty.yaml')
  await expect(asShop('apply empty.yaml --yes')).rejects.toThrow('would undo apply')
  await expect(asShop('apply empty.yaml --keep-names --force --yes')).rejects.toThrow('removes 1 steered name')
  await expect(asShop('apply gslb/gslb.yaml --yes')).rejects.toThrow('sites')
  expect(await asShop('plan gslb/gslb.yaml')).toContain('gslb/gslb.yaml')
  expect(await asShop('config show')).toContain('of team shop')

  await page.through('rollback')
  await lab.untilAnswered('shop.gslb.example.com MX', '')
  await page.through('-X PUT')
  await lab.untilAnswered('verify.shop.gslb.example.com TXT', 'abc')

  await page.upTo("now in the team's file")
  await operator.run('windrose drain web/fra --for 10m --reason test')
  expect(await page.through('web goes to shop')).toContain('no clients move between sites')
  await lab.untilAnswered(`www.gslb.example.com ${LONDON}`, '198.51.100.10')
  await expect(operator.run('windrose undrain web/fra --token-file shop.token')).rejects.toThrow(
    'belongs to the platform',
  )
  await operator.run('windrose undrain web/fra')
  await lab.untilAnswered(`www.gslb.example.com ${LONDON}`, '192.0.2.10')

  await page.through('shop has closed')
  await lab.untilAnswered(`www.gslb.example.com ${LONDON}`, '')
})
