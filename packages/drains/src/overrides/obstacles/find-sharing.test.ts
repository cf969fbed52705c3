import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

const SHARED = CONFIG.replace('failover: [fra, sin]', 'failover: [sin, fra]').replace('[192.0.2.4]', '[192.0.2.1]')
const WARNING = 'clients of plain still get 192.0.2.1 from the site sin: drain plain/sin/192.0.2.1 too'

const opened = []
afterEach(async () => {
  for (const closable of opened.splice(0)) await closable.close()
})

async function open(config) {
  const server = await openFixture(config)
  const api = await openApi(server)
  opened.push(api, server)
  for (const address of ['192.0.2.1', '192.0.2.2']) await server.report(address, Verdict.up)
  const drain = async (target, more) =>
    (await api.post('/api/v1/overrides', { target, action: 'drain', reason: 'power', ...more })).json()
  const listWarnings = async (target) =>
    (await api.get(`/api/v1/overrides/preview?target=${target}&action=drain`)).json().warnings
  return { api, drain, listWarnings }
}

test('a drain and its preview name another site that hands out its address, until that is drained too', async () => {
  const { api, drain, listWarnings } = await open(
    SHARED.replace('fra: [192.0.2.3]', 'iad: [192.0.2.3]').replace('[sin, fra]', '[sin, iad]'),
  )
  expect(await listWarnings('fra')).toContain(WARNING)
  const { override, warnings } = await drain('fra')
  expect(warnings).toContain(WARNING)
  const listStaying = async () =>
    (await api.get(`/api/v1/drains/${override.id}`)).json().staying.filter(({ service }) => service === 'plain')
  expect(await listStaying()).toEqual([{ service: 'plain', message: WARNING, defeatsPlatform: false }])
  expect((await drain('fra', { outage: ['plain'], for: '1h' })).override.outage).toEqual(['plain'])
  await drain(/drain (\S+) too/.exec(WARNING)[1])
  expect(await listStaying()).toEqual([])
})

test.each([
  ['only a pool of another service is drained', SHARED, 'web/fra'],
  [
    'no client gets the other site',
    SHARED.replace('fra: [192.0.2.3]', 'iad: [192.0.2.3]').replace('[sin, fra]', '[iad, sin]'),
    'fra',
  ],
  [
    'the checks of an anycast address go to different machines',
    SHARED.replace('[192.0.2.1,', '[{ address: 192.0.2.1, check_address: 192.0.2.8 },').replace(
      'sin: [192.0.2.1]',
      'sin: [{ address: 192.0.2.1, check_address: 192.0.2.9 }]\n    checks: [tcp]',
    ),
    'fra',
  ],
])('a shared address is no obstacle if %s', async (_, config, target) => {
  const { listWarnings } = await open(config)
  expect((await listWarnings(target)).join()).not.toContain('still get')
})
