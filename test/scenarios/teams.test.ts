import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { addresses, dig } from '../support/dig.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const FLEET = `geo: { databases: [${join(ROOT, 'geo-data/test.mmdb')}] }
sites: { fra: { at: [50.11, 8.68] }, iad: { at: [38.95, -77.45] } }
services: { web: { policy: all, pools: { fra: [192.0.2.10] } } }
zones: { gslb.example: { records: gslb.example.zone, steer: { www: web } } }
teams: { shop: { names: [shop.gslb.example] } }
`
const shopAt = (address) => `# The shop.
services: { shop: { policy: all, pools: { iad: [${address}] } } }
zones: { gslb.example: { steer: { shop: shop }, records: shop.zone } }
`

test('a team plans, applies, pulls and rolls back its own files, and the platform keeps or overrules them', async () => {
  const server = await startServer({
    'windrose.yaml': 'revisions: on\ninclude: gslb.yaml\ngeo:\n',
    'gslb.yaml': FLEET,
    'gslb.example.zone': ZONE,
    'git/gslb.yaml': FLEET,
    'git/gslb.example.zone': ZONE,
    'shop/shop.yaml': shopAt('192.0.2.20'),
    'shop/shop.zone': 'www 60 TXT "x"\n',
  })
  const path = (name) => join(server.folder, name)
  const answer = async () => addresses(await dig('127.0.0.1', server.port, 'shop.gslb.example'))
  const asShop = (...args) => server.verb(...args, '--team', 'shop')
  const says = (code, text) => ({ code, output: expect.stringMatching(text) })
  try {
    expect(await asShop('plan', path('shop/shop.yaml'))).toMatchObject(
      says(1, /shop\/shop.zone:1:1: .* not a name of team shop/),
    )
    server.write('shop/shop.zone', 'shop 60 TXT "x" ; why\n')
    for (const verb of ['plan', 'apply'])
      expect(await server.verb(verb, path('shop/shop.yaml'))).toMatchObject(says(1, /file of a team, add --team TEAM/))
    expect(await asShop('apply', path('shop/shop.yaml'), '--yes')).toMatchObject(
      says(0, /\+ shop.gslb.example. is steered.*: applied/s),
    )
    expect(await asShop('apply', path('shop/shop.yaml'), '--yes')).toMatchObject(says(0, /nothing to apply/))
    expect(await asShop('config', 'pull', path('shop'))).toMatchObject(says(0, /0 files written/))
    expect(await asShop('config', 'show')).toMatchObject(says(0, /of team shop.*==> shop.zone/s))

    await asShop('config', 'pull', path('other'))
    server.write('other/shop.yaml', shopAt('192.0.2.21'))
    await asShop('apply', path('other/shop.yaml'), '--yes')
    expect(await asShop('apply', path('shop/shop.yaml'), '--yes')).toMatchObject(
      says(1, /was pulled before .* --team shop/),
    )

    server.write('git/gslb.yaml', FLEET.replace('192.0.2.10', '192.0.2.11'))
    expect(await server.verb('apply', path('git/gslb.yaml'), '--yes')).toMatchObject(says(0, /: applied/))
    expect(await answer()).toEqual(['192.0.2.21'])
    expect(await asShop('rollback', '--yes')).toMatchObject(says(0, /192.0.2.21: 100 % -> 0 %.*rolled back/s))
    expect(await server.verb('rollback', '--yes')).toMatchObject(says(0, /192.0.2.11: 100 % -> 0 %.*rolled back/s))
    expect(await answer()).toEqual(['192.0.2.20'])

    server.write('git/gslb.yaml', FLEET.replace(', iad: { at: [38.95, -77.45] }', ''))
    const removeSite = (...more) => server.verb('apply', path('git/gslb.yaml'), '--yes', ...more)
    expect(await removeSite()).toMatchObject(says(1, /team:shop\/team.yaml:2:.*--overrule shop/s))
    expect(await removeSite('--overrule', 'shop')).toMatchObject(says(0, /no longer steered.*: applied/s))
    expect(await server.verb('status')).toMatchObject({ output: expect.stringContaining('team shop was overruled') })
    expect(await server.verb('config', 'dismiss', 'none')).toMatchObject(says(1, /no rollout "none" is lost/))
  } finally {
    await server.stop()
  }
}, 600_000)
