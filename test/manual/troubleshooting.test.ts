import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'

// Each section gets the fault that its example shows.
testHowTo('troubleshooting', async (lab, page) => {
  const operator = lab.on('operator')
  const ns1 = lab.on('ns1')
  const refusalOf = async (command: string): Promise<string> => (await operator.shell(command)).output
  await page.through('windrose status')

  await operator.run('windrose drain fra --reason "kernel update"')
  await page.through('windrose explain')
  await operator.run('windrose undrain fra')

  await operator.run('windrose override set web/fra up --reason testing')
  await lab.setFailing('192.0.2.10', true)
  await page.through('windrose status web')
  await operator.run('windrose override clear web/fra')
  await lab.untilAnswered(LONDON, '198.51.100.10')

  await page.through('--live')
  expect(await operator.run('dig @192.0.2.53 wwww.gslb.example.com')).toContain('status: NXDOMAIN')

  await page.through('the check is wrong')
  await lab.untilAnswered(LONDON, '192.0.2.10')
  await lab.setFailing('192.0.2.10', false)

  expect(await refusalOf('windrose notify test')).toContain('has no receivers')
  ns1.merge('/etc/windrose/windrose.yaml', { notify: [{ url: 'https://hooks.example.com:8443/oncall' }] })
  await ns1.run('systemctl reload windrose')
  await page.through('notify test')

  operator.merge('gslb/gslb.yaml', { checks: { web: { path: '/helthz' } } })
  await page.through('windrose apply')

  const messages = {
    'env -u WINDROSE_API windrose status': 'no server at 127.0.0.1:8053',
    'windrose status --api https://192.0.2.53:8054': 'ECONNREFUSED',
    'env -u WINDROSE_CA_FILE windrose status': 'is not trusted',
    'env -u WINDROSE_TOKEN_FILE windrose status': 'needs a token',
    'echo wrong > wrong.token && windrose status --token-file wrong.token': 'wrong token',
  }
  for (const [command, message] of Object.entries(messages)) expect(await refusalOf(command)).toContain(message)

  expect(await page.through('windrose history')).toContain('site fra is down for web')
  expect(await page.through('override list')).toContain('the check is wrong')
})
