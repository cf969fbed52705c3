import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { PARENT, startUnbound } from './lab/internet.ts'
import { ADDRESSES, SERVERS } from './lab/lab.ts'
import { testHowTo } from './lab/page.ts'

const UNBOUND = '203.0.113.3'
const LONDON = 'www.gslb.example.com +subnet=81.2.69.0/24'
const REDIS = `port 0
tls-port 6379
tls-cert-file web.crt
tls-key-file web.key
tls-auth-clients no
protected-mode no
`

test('own-redis.md has at most 700 words and 20 lines of configuration, and needs neither init nor fleet', () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/own-redis.md'), 'utf8')
  const files = page.match(/(?<=^```\w+ file=.*\n)[^`]*/gm)
  expect(page.trim().split(/\s+/).length).toBeLessThanOrEqual(700)
  expect(files).toHaveLength(3)
  expect(files.join('').trim().split('\n').length).toBeLessThanOrEqual(20)
  expect(page).not.toMatch(/windrose (init|fleet)/)
})

testHowTo(
  'own-redis',
  async (lab, page) => {
    const [operator, internet, ns1, ns2] = ['operator', 'internet', ...SERVERS].map((name) => lab.on(name))
    internet.write('redis.conf', REDIS)
    await internet.run('redis-server ./redis.conf > redis.log &')
    await lab.untilShown('internet', 'cat redis.log', /Ready to accept/)
    // The authority of Redis and of the sites is then only in each machine's own bundle, as that of a company is.
    for (const name of [...SERVERS, 'agent-sin'])
      await lab.on(name).run('unset SSL_CERT_FILE; NODE_OPTIONS=$(echo "$NODE_OPTIONS" | sed s/--use-openssl-ca//)')

    await page.upTo('scp windrose.yaml')
    // By default, the connectivity test would ask the root name servers.
    await operator.run(`sed -i '/^  keys:/a\\  control: [${PARENT}:53]' windrose.yaml &&
      sed -i 's/^OPTIONS="/&--control ${PARENT}:53 /' windrose-agent`)
    const checked = await page.through('windrose check')
    expect(checked.match(/warning: [^:]*:[^:]*/g)).toEqual(Array(2).fill('warning: health.stores: a single store'))
    await page.through('status --all')
    await lab.untilShown('ns2', 'windrose status --all', /^sin\/probe +voting .* ago +2 +\d+ +0 /m)

    await page.through('gslb  300')
    await lab.add('resolver', UNBOUND)
    await startUnbound(lab, { address: UNBOUND, zone: 'gslb.example.com' })
    operator.write('/etc/resolv.conf', `nameserver ${UNBOUND}\n`)
    expect(await page.through('dig')).toMatch(/^(192\.0\.2|198\.51\.100)\.10\n$/)
    await page.through('+subnet')
    const untilResolved = (pattern: RegExp) => lab.untilShown('operator', `dig +short ${LONDON}`, pattern)
    await untilResolved(/^192\.0\.2\.10\n$/)

    const repair = await lab.cutOff('192.0.2.10/32')
    const cutAt = performance.now()
    const seconds = () => ((performance.now() - cutAt) / 1000).toFixed(1)
    await lab.untilAnswered(LONDON, '198.51.100.10')
    const leftAfter = seconds()
    await untilResolved(/^198\.51\.100\.10\n$/)
    console.info(`the dead site left both servers after ${leftAfter} s, and unbound after ${seconds()} s`)
    // A busy machine stretches the measured time, so the bound is that which windrose computes for this file.
    expect(Number(/a dead site stays in the answers for \d+ s to (\d+) s/.exec(checked)[1])).toBeLessThanOrEqual(10)

    // A dead site is no reason for a playbook to fail.
    await page.through('--same-config')
    await repair()
    const compare = () => ns1.shell('windrose status --same-config')
    const edit = `sed -i 's/192.0.2.10/192.0.2.11/' /etc/windrose/windrose.yaml && systemctl reload windrose`
    await ns2.run(edit)
    expect(await compare()).toEqual({ code: 1, output: expect.stringMatching(/^server iad\/ns2 has configuration /) })
    expect(await ns1.run('windrose status')).toMatch(/^server iad\/ns2 has configuration /m)
    await ns1.run(`echo '; only a comment' >> /etc/windrose/gslb.zone && ${edit}`)
    expect(await compare()).toMatchObject({ code: 0 })
    await ns2.run(`echo 'note 1h IN TXT new' >> /etc/windrose/gslb.zone && systemctl reload windrose`)
    expect(await compare()).toMatchObject({ code: 1 })
    await ns2.run(`sed -i /^note/d /etc/windrose/gslb.zone && systemctl restart windrose`)
    expect(await compare()).toMatchObject({ code: 0 })

    await ns2.run('systemctl stop windrose')
    expect(await compare()).toEqual({ code: 3, output: 'cannot compare: iad/ns2 sends no heartbeats\n' })
    await ns2.run('systemctl start windrose')
    await lab.untilAnswered(LONDON, '192.0.2.11')
    await internet.run('kill %?redis-server')
    expect(await compare()).toEqual({ code: 3, output: 'cannot compare: this server reaches no store\n' })

    // Without Redis, the other server still notices that all of Frankfurt is gone.
    await lab.cutOff('192.0.2.0/24')
    await lab.untilShown('operator', `dig +short @${ADDRESSES.ns2} ${LONDON}`, /^198\.51\.100\.10\n$/)
    await untilResolved(/^198\.51\.100\.10\n$/)
  },
  { hasFleet: false },
)
