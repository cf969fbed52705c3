import { testHowTo } from './lab/page.ts'

const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'
const ADDRESSES = ['192.0.2.53', '198.51.100.53']

testHowTo('rotate-secrets', async (lab, page) => {
  const operator = lab.on('operator')
  const ns1 = lab.on('ns1')
  const untilStatus = (address: string, token: string, code: number) =>
    lab.untilShown(
      'operator',
      `curl -si --cacert operator/ca.crt -H 'Authorization: Bearer ${token.trim()}' https://${address}:8053/api/v1/status`,
      new RegExp(`^HTTP\\S+ ${code}`),
    )
  await operator.run('windrose drain fra --reason "signed with the old key"')

  const admin = operator.read('operator/admin.token')
  const own = ns1.read('/var/lib/windrose/token')
  await page.through('/var/lib/windrose/token')
  for (const address of ADDRESSES) {
    await untilStatus(address, operator.read('operator/admin.token'), 200)
    await untilStatus(address, admin, 401)
  }
  await untilStatus(ADDRESSES[0], ns1.read('/var/lib/windrose/token'), 200)
  await untilStatus(ADDRESSES[0], own, 401)

  const login = `AUTH windrose-ns1 ${ns1.read('/etc/windrose/redis.password').trim()}`
  await page.upTo('fleet.yaml')
  for (const address of ADDRESSES) {
    await lab.untilShown(
      'operator',
      `redis-cli -h ${address} -p 6380 --tls --cacert operator/ca.crt ${login}`,
      /WRONGPASS/,
    )
  }

  const [, oldKey] = /fra\/ns1: \["(.*)"/.exec(ns1.read('/etc/windrose/fleet.yaml'))!
  await page.upTo('openssl req')
  await page.through('fleet sync')
  for (const name of ['ns1', 'ns2', 'agent-sin'])
    expect(lab.on(name).read('/etc/windrose/fleet.yaml')).not.toContain(oldKey)
  for (const [port, file] of Object.entries({ 8053: 'ns1/windrose/ns1.crt', 6380: 'ns1/redis/windrose.crt' })) {
    const serial = await operator.run(`openssl x509 -noout -serial -in ${file}`)
    await lab.untilShown(
      'operator',
      `openssl s_client 192.0.2.53:${port} | openssl x509 -noout -serial`,
      new RegExp(serial),
    )
  }

  // With all new secrets, the old drain holds, and ns2 accepts what ns1 writes.
  await lab.untilShown('operator', 'windrose status --all', /(^rediss:\S+ +up .*\n){2}/m)
  await lab.untilAnswered(LONDON, '198.51.100.10')
  await operator.run('windrose undrain fra')
  await lab.untilAnswered(LONDON, '192.0.2.10')
})
