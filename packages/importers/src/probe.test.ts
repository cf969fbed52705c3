import { readWritten } from '../../config/src/testing/written-configuration.ts'
import { route53, set } from './testing/hosted-zone.ts'

test.each(['HTTPS', 'TCP'])('an imported %s check behaves the same beside a check_defaults', async (Type) => {
  const { checks } = await route53(
    [set('f.', 'A', '192.0.2.1', { SetIdentifier: 'a', Failover: 'PRIMARY', HealthCheckId: 'h' })],
    [{ Id: 'h', HealthCheckConfig: { Type, IPAddress: '192.0.2.1', Port: 443, RequestInterval: 10 } }],
  )
  const compile = async (more) => (await readWritten(`checks: ${JSON.stringify(checks)}\n${more}`)).configuration.checks
  const alone = await compile('')
  expect(alone).toMatchObject([{ intervalMs: 10_000, rise: 3, fall: 3 }])
  const timing = 'interval: 5s, timeout: 1s, rise: 1, fall: 1, fast_interval: 1s, down_after: 2s'
  const defaults = `check_defaults: { inherit: per_key, ${timing}, keep_connection: 10m, when_unreliable: avoid }`
  expect(await compile(defaults)).toEqual(alone)
})
