import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { startAuthority } from './lab/authority.ts'
import { followSteps } from './lab/follow-steps.ts'
import { restartParent, startUnbound } from './lab/internet.ts'
import { ADDRESSES, SERVERS } from './lab/lab.ts'
import { readSteps, testHowTo } from './lab/page.ts'
import { nameHost, requireSudo } from './lab/ssh.ts'

const UNBOUND = '203.0.113.3'
const PASSWORD = 'mail pass'

test('two-vps.md has at most 800 words, and needs two commands after the installation', () => {
  const page = readFileSync(join(ROOT, 'docs/how-to/two-vps.md'), 'utf8')
  expect(page.trim().split(/\s+/).length).toBeLessThanOrEqual(800)
  const commands = readSteps('two-vps').map(({ text }) => /^windrose \w+/.exec(text)?.[0])
  expect(commands.slice(1, 4)).toEqual(['windrose init', 'windrose fleet', 'windrose check'])
})

testHowTo(
  'two-vps',
  async (lab, page) => {
    const operator = lab.on('operator')
    const internet = lab.on('internet')
    const resolve = (question: string, pattern: RegExp) =>
      lab.untilShown('operator', `dig @${UNBOUND} +short ${question}`, pattern)
    for (const name of SERVERS) {
      await lab.on(name).run('cp /run/lab/shared/web.* . && { node /run/lab/checkout/test/manual/lab/web.mjs & }')
      await lab.untilShown(name, 'ss -ltn', /:443/)
    }
    await requireSudo(lab.on('ns2'))
    nameHost(lab.folder, 'ns2', ADDRESSES.ns2, 'admin')
    await lab.makePackage('windrose.deb', '1')

    await operator.run(`windrose() { echo '${PASSWORD}' | command windrose "$@"; }`)
    const said = await page.through('windrose init')
    await operator.run('unset -f windrose')
    expect(said).toMatch(/Replaced:.* SOA .* NS .* A 192.0.2.53.* CNAME .*DS record.*windrose fleet sync --package/s)
    lab.nameControlServer('.', false)
    const synced = await page.through('fleet sync')

    // A zone that is not delegated yet is no problem, and stops no sync.
    await lab.untilShown('ns1', 'windrose status', /^(?!.*is not delegated).*healthy/s)
    await operator.run('echo "# edited" | tee -a ns?/windrose/windrose.yaml && windrose fleet sync --yes')
    expect(internet.read('mails')).toBe('')

    const records = synced.match(/(?<=^ {5})\S+ 300 IN .*/gm).join('\n')
    internet.write('/etc/bind/root.zone', `${internet.read('/etc/bind/root.zone')}${records}\n`)
    await restartParent(internet)
    await followSteps(lab, synced, ['check --production'])
    await lab.add('resolver', UNBOUND)
    await startUnbound(lab, { address: UNBOUND, zone: 'example.org' })
    await page.through('notify test')
    expect(internet.read('mails')).toContain(Buffer.from(`\0me@example.com\0${PASSWORD}`).toString('base64'))
    await resolve('example.org MX', /^10 mail.example.com./)
    for (const name of ['example.org', 'www.example.org'])
      await resolve(`${name} +subnet=81.2.69.0/24`, /^192.0.2.53\s*$/)
    await lab.untilShown('operator', 'windrose status', /all healthy/)

    await lab.on('ns1').destroy()
    lab.machines.delete('ns1')
    await lab.cutOff(`${ADDRESSES.ns1}/32`)
    for (const name of ['example.org', 'www.example.org'])
      await resolve(`${name} +subnet=81.2.69.0/24`, /^198.51.100.53\s*$/)
    await lab.untilShown('internet', 'cat mails', /Subject: \[windrose page\](?! TEST).*(Frankfurt|fra)/)
    await resolve('example.org TXT', /v=spf1/)

    await startAuthority(lab, [lab.on('ns2')])
    const certbot = readSteps('get-certificates')[0].text.replaceAll('gslb.example.com', 'example.org')
    expect(await lab.on('ns2').run(certbot)).toContain('Successfully received certificate')
  },
  { hasFleet: false },
)
