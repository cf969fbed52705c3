import { AUTHORIZED } from '@windrose/server/testing/control-api'
import { openSickFleet } from '@windrose/server/testing/sick-fleet'
import { listEndpointBodies } from './endpoints.ts'

test('a list of endpoints that has begun is finished, although a source drops some meanwhile', async () => {
  const world = await openSickFleet(
    'policy: failover, pools: { fra: [192.0.2.1] }',
    (text) => `${text}sources: { grace: 0s }\n`,
  )
  const register = async (endpoints) => {
    const headers = { ...AUTHORIZED, 'content-type': 'application/json' }
    await world.api.call('PUT', '/api/v1/services/web/pools/fra/sources/a', headers, JSON.stringify({ endpoints }))
    await world.pass(15)
  }
  try {
    await register([{ address: '192.0.2.2' }, { address: '192.0.2.3' }])
    const { listed } = listEndpointBodies(world.server, {})
    await register([{ address: '192.0.2.2' }])
    expect([[...listed].length, (await world.status()).endpoints.length]).toEqual([3, 2])
  } finally {
    await world.close()
  }
})
