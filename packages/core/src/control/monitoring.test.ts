import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { Verdict } from '@windrose/steering'

test('/metrics has a series for every endpoint, unless they are turned off; services are always counted', async () => {
  const server = await openFixture(CONFIG)
  const api = await openApi(server)
  await server.report('192.0.2.1', Verdict.down)
  const all = (await api.get('/metrics')).body
  const few = (await api.get('/metrics?endpoints=off')).body
  expect(all).toContain('windrose_endpoint_up{service="web",site="fra",endpoint="192.0.2.1"} 0')
  expect(few).not.toContain('windrose_endpoint_')
  for (const text of [all, few]) expect(text).toContain('windrose_service_endpoints{service="web",verdict="unknown"} 2')
  await api.close()
  await server.close()
})
