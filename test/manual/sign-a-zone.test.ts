import { PARENT_ZONE } from './lab/internet.ts'
import { testHowTo } from './lab/page.ts'

const dayBefore = (_, year, month, day) =>
  new Date(Date.UTC(year, month - 1, day - 1)).toISOString().slice(0, 10).replaceAll('-', '')

testHowTo('sign-a-zone', async (lab, page) => {
  const operator = lab.on('operator')
  const untilValid = async (ds: string) => {
    operator.write('trusted', ds.replace(/(\S+) IN DS (.*) (\w+)/, 'trust-anchors { $1 static-ds $2 "$3"; };'))
    for (const server of ['192.0.2.53', '198.51.100.53'])
      await lab.untilShown(
        'operator',
        `delv @${server} -a trusted +root=gslb.example.com www.gslb.example.com`,
        /^; fully validated/,
      )
  }
  const replaceDs = async (ds: string) => {
    await lab.on('internet').run(`sed -i '/ DS /d' ${PARENT_ZONE}`)
    await lab.addToParent(ds)
  }
  await page.through('delv')
  const first = operator.read('ds')
  await lab.addToParent(first)
  await page.upTo('--finish')
  await untilValid(first)

  // A day passes: the dates of the keys move back.
  for (const file of (await operator.run('ls shared/dnssec-keys/*')).split('\n'))
    operator.write(file, operator.read(file).replace(/(?<=: )(\d{4})(\d\d)(\d\d)(?=\d{6}\b)/g, dayBefore))
  await page.through('--finish')
  const keys = () => lab.on('ns1').run('md5sum /etc/windrose/dnssec-keys/*')
  const before = await keys()
  await expect(operator.run('windrose fleet sync --yes')).rejects.toThrow(/--allow-broken-chain.*former files/s)
  expect(await keys()).toBe(before)
  await replaceDs(operator.read('ds'))
  await page.upTo('@ CDS')
  expect(operator.read('ds')).not.toBe(first)
  await untilValid(operator.read('ds'))

  await page.through('windrose apply')
  await lab.untilAnswered('gslb.example.com CDS', '0 0 0 00')
  // The check of the parent reports nothing before it has once succeeded, and each change of the keys puts it off for a minute.
  await lab.untilShown('ns1', 'cat /var/lib/windrose/delegations.json || true', /sound/)
  await page.upTo('windrose apply')
  await expect(operator.run('windrose apply gslb/gslb.yaml --yes')).rejects.toThrow('--allow-broken-chain')
  await operator.run('windrose apply gslb/gslb.yaml --yes --allow-broken-chain')
  await lab.untilShown('operator', 'windrose status', /has a DS record, but gslb.example.com. is not signed/)
  await operator.run('windrose rollback --yes')
  await lab.untilShown('operator', 'windrose status', /all healthy/)
  await replaceDs('')
  await page.through('windrose apply')
  await lab.untilAnswered('gslb.example.com DNSKEY', '')
})
