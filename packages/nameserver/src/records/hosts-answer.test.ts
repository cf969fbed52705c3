import { Fixture, lines, scope } from '../testing/fixture.ts'

const server = new Fixture({
  zones: {
    'example.org.': `@ MX 10 mail
@ MX 20 backup
_sip._udp SRV 0 0 5060 mail
_sip._udp SRV 0 0 5060 cdn
_none._udp SRV 0 0 0 .
also CNAME _sip._udp
backup A 192.0.2.9
`,
  },
  steer: { 'mail.example.org.': 'mail', 'cdn.example.org.': 'named' },
  services: {
    mail: { pools: { fra: ['203.0.113.1', '2001:db8::1'], iad: ['203.0.113.2'] }, ttl: { min: 15, max: 30 } },
    named: { pools: { fra: ['cdn.example.net.'] }, policy: 'weighted' },
  },
  clients: { '80.0.0.0/8': ['fra'], '81.0.0.0/8': ['iad'] },
})

const BACKUP = 'backup.example.org. 300 IN A 192.0.2.9'
const MAIL4 = (address: string) => `mail.example.org. 30 IN A ${address}`
const MAIL6 = 'mail.example.org. 30 IN AAAA 2001:db8::1'

test.each([
  ['example.org. MX', '80.1.2.0/24', [BACKUP, MAIL4('203.0.113.1'), MAIL6]],
  ['example.org. MX', '81.1.2.0/24', [BACKUP, MAIL4('203.0.113.2')]],
  ['_sip._udp.example.org. SRV', '80.1.2.0/24', [MAIL4('203.0.113.1'), MAIL6]],
  ['also.example.org. SRV', '80.1.2.0/24', [MAIL4('203.0.113.1'), MAIL6]],
])('%s for %s comes with the addresses that its steered hosts have for this client', (question, ecs, additionals) => {
  const response = server.ask(question, { ecs, tcp: true })
  expect(lines(response.additionals)).toEqual(additionals)
  expect(response.answers.length).toBeGreaterThanOrEqual(2)
  expect(scope(response)).toBe(8)
})

test('a client whose address may be forged gets the records without addresses, the same for all clients', () => {
  const response = server.ask('example.org. MX', { ecs: '80.1.2.0/24' })
  expect([response.answers.length, response.additionals.length, scope(response)]).toEqual([2, 0, 0])
})

test('MX and SRV records without steered hosts are the same for all clients', () => {
  const response = server.ask('_none._udp.example.org. SRV', { ecs: '80.1.2.0/24' })
  expect([response.answers.length, response.additionals.length, scope(response)]).toEqual([1, 0, 0])
})
