import { formatName, queryMessage, Rcode, ROOT, readMasterFile } from '@windrose/dns'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { TestClock } from '../../../system/src/testing/test-clock.ts'

const { records } = readMasterFile({
  file: 'zone',
  origin: ROOT,
  text: '$TTL 60\nexample.com. SOA ns h 1 2 3 4 5\nexample.com. NS ns.example.com.\nns.example.com. A 192.0.2.1',
})

test('a wrong delegation stays a problem while the parent cannot be asked, until the checks are turned off', async () => {
  // A parent that does not know the zone.
  let rcode: number = Rcode.NXDOMAIN
  const ask = async ({ address, qname, qtype }) => {
    const response = { ...queryMessage({ qname, qtype, id: 1 }), qr: true }
    if (address === '192.0.2.1') return { ...response, rcode, aa: true }
    return {
      ...response,
      answers: records.filter((record) => formatName(record.owner) === formatName(qname) && record.rtype === qtype),
    }
  }
  const clock = new TestClock()
  const config = `${CONFIG}server: { check_delegation: 5m, resolvers: [127.0.0.1] }\n`
  const server = await openFixture(config, { clock, host: { dns: { ask } } })
  const found = () =>
    server.fleet.problems.all.flatMap(({ kind, message }) => (kind === 'delegation' ? message : [])).sort()
  const reports: string[][] = []
  for (const ms of [59_000, 1000, 300_000, 300_000]) {
    await clock.advance(ms)
    reports.push(found())
    if (found().length > 0) rcode = Rcode.SERVFAIL
  }
  server.writeConfig(config.replace('check_delegation: 5m, ', ''))
  await server.reloader.reload('api')
  await clock.advance(300_000)
  reports.push(found())
  await server.close()
  const wrong = expect.stringMatching(/^gslb\.example\.com\. is not delegated/)
  const failed = expect.stringMatching(/^cannot check the delegation of gslb\.example\.com\.: .* returned SERVFAIL$/)
  expect(reports).toEqual([[], [wrong], [failed, wrong], [failed, wrong], []])
})
