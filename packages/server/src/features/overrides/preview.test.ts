import { Verdict } from '@windrose/steering'
import { openApi } from '../../testing/control-api.ts'
import { CONFIG, openFixture } from '../../testing/server.ts'

test('a reader can preview an override: it covers exactly its target, and changes nothing', async () => {
  const server = await openFixture()
  const api = await openApi(server)
  await server.report('192.0.2.1', Verdict.up)
  await server.report('192.0.2.2', Verdict.down)
  const preview = (target, action = 'drain') => api.get(`/api/v1/overrides/preview?target=${target}&action=${action}`)
  expect((await preview('site:fra')).json()).toMatchObject({
    affected: { services: ['web', 'plain'] },
    stranded: ['web'],
    warnings: ['web: nothing else is up for IPv4'],
  })
  expect((await preview('plain/fra')).json()).toEqual({
    affected: { services: ['plain'], endpoints: ['plain/fra/192.0.2.3'] },
    ttlSeconds: 60,
    stranded: [],
    detours: [],
    warnings: [],
  })
  expect((await preview('site:fra', 'up')).json().stranded).toEqual([])
  expect((await preview('site:frq')).statusCode).toBe(400)
  expect(server.fleet.overrides.inForce).toEqual([])
  await api.close()
  await server.close()
})

test('a site can be drained although a pool stands for itself', async () => {
  const server = await openFixture(CONFIG.replace('sin: [192.0.2.4]', 'sin: { service: plain/sin }'), {
    isStored: true,
  })
  const api = await openApi(server)
  expect((await api.get('/api/v1/overrides/preview?target=fra&action=drain')).json().stranded).toEqual(['plain'])
  await api.close()
  await server.close()
})
