import { SERVERS } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

const BIRD = '/etc/bird/bird.conf'
const ASK = 'dig @203.0.113.99 www.gslb.example.com +nsid +tries=1'

/** It prefers ns1, so ns2 answers only while ns1 announces nothing. */
const ROUTER = `router id 203.0.113.1;
protocol device {}
protocol kernel { ipv4 { export all; }; }
template bgp server { local as 64496; connect delay time 1; error wait time 1, 1; }
protocol bgp ns1 from server { neighbor 192.0.2.53 as 64500; ipv4 { import all; export none; preference 200; }; }
protocol bgp ns2 from server { neighbor 198.51.100.53 as 64500; ipv4 { import all; export none; }; }
`

testHowTo('anycast', async (lab, page) => {
  const [router, operator, ns1, ns2] = ['internet', 'operator', 'ns1', 'ns2'].map((name) => lab.on(name))
  const untilAnsweredBy = (name: string) => lab.untilShown('operator', ASK, new RegExp(`NOERROR.*"${name}"`, 's'))
  const signal = (name: string) => ns1.run(`kill -${name} -- -$(cat /run/lab/windrose.pid)`)
  router.write(BIRD, ROUTER)
  await router.run('systemctl start bird')
  await page.through('router id')
  ns2.write(BIRD, ns2.read(BIRD).replace(/^router id .*/, 'router id 198.51.100.53;'))
  await page.through('check --live')
  await lab.untilShown('operator', `${ASK} +tcp`, /"ns1"/)

  for (const [name, id] of Object.entries({ ns1: '192.0.2.53', ns2: '198.51.100.53' })) {
    await lab.untilShown('internet', `birdc show protocols all ${name}`, new RegExp(`Neighbor ID: +${id}`))
  }

  // BIRD is reloaded. It counts the routes that it has withdrawn.
  await ns1.run('for how in "" soft ""; do birdc configure $how; sleep 1; done')
  const uplink = await ns1.run('birdc show protocols all uplink')
  expect(uplink).toMatch(/Routes: +0 imported, 1 exported.*Export withdraws: +0 /s)

  await ns1.run('systemctl restart bird')
  await lab.untilShown('ns1', 'birdc show route export uplink || true', /203\.0\.113\.99/)
  await untilAnsweredBy('ns1')

  await page.through('stop windrose-anycast')
  await untilAnsweredBy('ns2')
  // Neither a restart nor a reload announces a server that is taken out.
  await ns1.run('systemctl restart bird')
  await lab.untilShown('ns1', 'birdc show protocols uplink || true', /Established/)
  expect(await ns1.run('birdc configure; birdc show route')).not.toContain('203.0.113.99')
  await page.through('start windrose-anycast')
  await untilAnsweredBy('ns1')

  // It stops. A query without an answer would throw.
  const stopped = ns1.run('systemctl stop windrose')
  while ((await operator.run(`sleep 0.1; ${ASK} +timeout=30`)).includes('"ns1"'));
  await stopped
  await ns1.run('systemctl start windrose')
  await untilAnsweredBy('ns1')

  // It hangs.
  await signal('STOP')
  await untilAnsweredBy('ns2')
  await signal('CONT')
  await untilAnsweredBy('ns1')

  await signal('KILL')
  await untilAnsweredBy('ns2')

  // With an empty disk and no store it answers, but is not ready.
  for (const name of SERVERS) await lab.on(name).run('systemctl stop redis-server@windrose')
  await ns1.run('rm -r /var/lib/windrose && systemctl start windrose')
  expect(await operator.run('dig @192.0.2.53 applied.gslb.example.com TXT')).toContain('SERVFAIL')
  for (let round = 0; round < 3; round++) {
    expect(await ns1.run('sleep 1; curl -s 127.0.0.1:8053/readyz')).toContain('"ready":false')
    expect(await operator.run(`${ASK} +timeout=30`)).toContain('"ns2"')
  }
  for (const name of SERVERS) await lab.on(name).run('systemctl start redis-server@windrose')
  await untilAnsweredBy('ns1')

  await lab.cutOff('192.0.2.53')
  await untilAnsweredBy('ns2')
})
