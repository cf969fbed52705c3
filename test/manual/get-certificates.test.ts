import { startAuthority } from './lab/authority.ts'
import { ADDRESSES, SERVERS } from './lab/lab.ts'
import { readSteps, testHowTo } from './lab/page.ts'

const CERTBOT = readSteps('get-certificates')[0].text
const certbotFor = (name) => CERTBOT.replace(/-d \S+ -d \S+/, `-d ${name}`)
const namesIn = (machine, file) => machine.run(`openssl x509 -noout -ext subjectAltName -in ${file}`)

testHowTo('get-certificates', async (lab, page) => {
  const operator = lab.on('operator')
  const web1 = await lab.add('web1', '192.0.2.99')
  const [ns1, ns2] = SERVERS.map((name) => lab.on(name))
  await startAuthority(lab, [operator, web1, ns1, ns2])
  await page.through('certbot certonly')
  for (const machine of [ns1, ns2])
    expect(await namesIn(machine, '/etc/letsencrypt/live/*/cert.pem')).toMatch(/DNS:gslb.*DNS:www.gslb.example.com/)

  const refused = await ns1.shell(certbotFor('blog.gslb.example.com'))
  expect(refused.output).toContain('blog.gslb.example.com is not a name of its zone: give it a record')
  await operator.run('echo "blog IN CNAME www" >> gslb/*.zone && windrose apply gslb/gslb.yaml --yes')
  await ns1.run(certbotFor('blog.gslb.example.com'))

  await page.upTo('lego --dns exec')
  await lab.untilAccepted('web1.token')
  await page.through('IN CNAME')
  expect(await operator.run('stat -c %a shared/acme.key')).toBe('640')
  expect(await namesIn(operator, '.lego/certificates/www.gslb.example.com.crt')).toContain('DNS:www.gslb.example.com')
  expect(await namesIn(web1, '.lego/certificates/_.gslb.example.com.crt')).toContain('DNS:*.gslb.example.com')
  await web1.run('EXEC_PATH=./hook lego --dns exec -d shop.example.com --email ops@example.com run')
  expect(await namesIn(web1, '.lego/certificates/shop.example.com.crt')).toContain('DNS:shop.example.com')
  await lab.untilAnswered('_acme-challenge.www.gslb.example.com TXT', '')

  // two-vps.test.ts has the other machine off.
  await ns2.destroy()
  lab.machines.delete('ns2')
  await lab.cutOff(`${ADDRESSES.ns2}/32`)
  expect(await ns1.run('certbot renew --force-renewal --no-random-sleep-on-renew')).toContain('all renewals succeeded')
})
