import { testHowTo } from './lab/page.ts'

testHowTo('set-up-redis', async (lab, page) => {
  const internet = lab.on('internet')
  const operator = lab.on('operator')
  const ns1 = lab.on('ns1')
  internet.write(
    'redis.conf',
    'port 0\ntls-port 6379\ntls-cert-file web.crt\ntls-key-file web.key\ntls-auth-clients no\nprotected-mode no\nmaxmemory 512mb\n',
  )
  await internet.run('redis-server ./redis.conf > redis.log &')
  await lab.untilShown('internet', 'cat redis.log', /Ready to accept/)

  // A provider makes a user of the printed rules and the password.
  const [rules] = /^on .*/m.exec(await page.through('store acl'))
  const password = operator.read('ns1/windrose/redis.password').trim()
  operator.write('user.redis', `ACL SETUSER managed >${password} ${rules}\n`)
  expect(await operator.run('redis-cli -h redis.example.com --tls < user.redis')).toBe('OK')

  const stores = [{ url: 'rediss://redis.example.com', username: 'managed', password_file: 'redis.password' }]
  ns1.merge('/etc/windrose/windrose.yaml', { health: { stores } })
  await ns1.run('systemctl restart windrose')
  await lab.untilShown('ns1', 'windrose status --all', /^rediss:\/\/redis.example.com +up +\d+ s *$/m)
  await lab.untilShown('operator', 'redis-cli -h redis.example.com --tls --scan', /server:fra\/ns1/)
})
