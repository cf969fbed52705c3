import { drainAfterFall } from '@windrose/overrides'
import { openApi } from '@windrose/server/testing/control-api'
import { CONFIG, openFixture } from '@windrose/server/testing/server'
import { openTeams, SHOP } from '@windrose/server/testing/teams'

test('after a split, a drain of one part replaces nothing, and the end of one part names all', async () => {
  const server = await openFixture()
  const api = await openApi(server)
  const drain = async (more: object) =>
    (await api.post('/api/v1/overrides', { action: 'drain', reason: 'work', author: 'alice', ...more })).json()
  try {
    await drain({ target: 'fra' })
    const split = CONFIG.replace('  fra: { at', '  muc: { at: [48.1, 11.6], country: DE }\n  ber: { at')
      .replace('[fra, iad]', '[ber, iad]')
      .replace('fra: [192.0.2.1', 'ber: [192.0.2.1')
      .replace('[fra, sin]', '[muc, sin]')
      .replace('fra: [192.0.2.3', 'muc: [192.0.2.3')
    server.writeConfig(split)
    await api.post('/api/v1/reload')
    const partial = await drain({ target: 'ber', share: 0.5 })
    expect([partial.replaced, server.fleet.overrides.inForce.length]).toEqual([undefined, 3])
    expect(partial.warnings.join()).toContain('still in force, and the larger share applies')
    const { cleared, affected } = (await api.clear('muc')).json()
    expect(cleared.map(({ target }) => target).sort()).toEqual(['site:ber', 'site:muc'])
    expect(affected.services).toEqual(['web', 'plain'])
    expect(server.fleet.overrides.inForce).toMatchObject([{ percent: 50 }])
  } finally {
    await api.close()
    await server.close()
  }
})

test('a team ends a hold whose addresses have joined another pool, by the name of that pool', async () => {
  const fixture = await openTeams([{ name: 'ci', role: 'operate', team: 'shop' }])
  const withPools = (pools: string): string =>
    SHOP.replace('fra: []', `fra: [] } }\n  db: { policy: all, pools: { ${pools}`)
  try {
    await fixture.apply({ shop: withPools('fra: [198.51.100.20], iad: [198.51.100.21]') })
    const { fleet } = fixture.server
    await fleet.override(drainAfterFall({ service: 'db', site: 'fra' }, fleet.overrides.set, Date.now()))
    await fixture.apply({ shop: withPools('iad: [198.51.100.20, 198.51.100.21]') })
    const { cleared } = (await fixture.send('ci', 'DELETE /overrides/db/iad?author=windrose')).json()
    expect(cleared).toMatchObject([{ target: 'db/iad/198.51.100.20' }])
  } finally {
    await fixture.close()
  }
})
