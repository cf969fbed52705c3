import { PARENT } from './lab/internet.ts'
import { SERVERS } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

testHowTo('set-up-redis', async (lab, page) => {
  const internet = lab.on('internet')
  internet.write(
    'redis.conf',
    'port 0\ntls-port 6379\ntls-cert-file web.crt\ntls-key-file web.key\ntls-auth-clients no\nprotected-mode no\nmaxmemory 512mb\n',
  )
  await internet.run('redis-server ./redis.conf > redis.log &')
  await lab.untilShown('internet', 'cat redis.log', /Ready to accept/)
  lab.on('agent-sin').write('redis-ca.crt', internet.read('web.crt'))

  // The finished file of the page lacks the lab's server for the connectivity test.
  await page.through('OPTIONS=')
  const [agent, options] = [lab.on('agent-sin'), '/etc/default/windrose-agent']
  agent.write(options, agent.read(options).replace('OPTIONS="', `OPTIONS="--control ${PARENT}:53 `))

  await page.through('status --all')
  await lab.untilShown('ns2', 'windrose status --all', /(^rediss:\S+ +up .*\n){3}/m)

  // The added store alone carries a drain to the other server, and has the agent's reports.
  for (const name of SERVERS) await lab.on(name).run('systemctl stop redis-server@windrose')
  await lab.on('operator').run('windrose drain fra --reason test')
  await lab.untilShown('operator', 'dig @198.51.100.53 www.gslb.example.com +subnet=81.2.69.0/24', /198\.51\.100\.10/)
  await lab.untilShown('operator', 'redis-cli -h redis.example.com --tls --scan', /agent:sin\/agent/)
})
