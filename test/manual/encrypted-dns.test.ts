import { testHowTo } from './lab/page.ts'

testHowTo('encrypted-dns', async (lab, page) => {
  const operator = lab.on('operator')
  // Otherwise dnsdist asks its makers whether it is out of date.
  lab.on('ns1').write('/etc/dnsdist/dnsdist.conf', 'setSecurityPollSuffix("")\n')
  await page.through('kdig')
  operator.merge('gslb/gslb.yaml', { zones: { 'gslb.example.com': { steer: { who: 'whoami' } } } })
  await operator.run('windrose apply gslb/gslb.yaml --yes')
  const ask = 'kdig @192.0.2.53 who.gslb.example.com TXT'
  for (const transport of ['+notcp', '+tcp', '+tls', '+https'])
    await lab.untilShown('operator', `${ask} ${transport}`, /"resolver 203\.0\.113\.\d+"/)
  await lab.untilShown('operator', `${ask} +subnet=81.2.69.0/24`, /"client-subnet 81\.2\.69\.0\/24"/)
  // dnsdist forwards this one over UDP, and says in the header that the client has a connection.
  await lab.untilShown('operator', `${ask} +https`, /"transport tcp"/)
  await lab.untilShown('ns1', 'windrose query who.gslb.example.com TXT', /resolver 127\.0\.0\.1/)
})
