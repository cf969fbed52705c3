import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { addresses, dig } from '../support/dig.ts'
import { startServer } from '../support/server.ts'
import { ZONE } from '../support/zone.ts'

const FLEET = `# For all servers.
geo: { databases: [${join(ROOT, 'geo-data/test.mmdb')}] }
sites: { fra: { at: [50.11, 8.68] } }
services: { web: { policy: all, pools: { fra: [192.0.2.10] } } }
zones: { gslb.example: { records: gslb.example.zone, steer: { www: web } } }
`

test("what is in force is pulled, changed elsewhere, and not undone by the server's own file", async () => {
  const server = await startServer({
    // The empty section keeps `startServer` from adding a fleet setting.
    'windrose.yaml': 'revisions: on\ninclude: gslb.yaml\ngeo:\n',
    'gslb.yaml': FLEET,
    'gslb.example.zone': `; one\n; two\n${ZONE}`,
  })
  const path = (name) => join(server.folder, name)
  const answer = async () => addresses(await dig('127.0.0.1', server.port, 'www.gslb.example')).sort()
  const apply = (name) => server.verb('apply', path(name), '--yes')
  const says = (code, text) => ({ code, output: expect.stringMatching(text) })
  const addToCopy = (address) =>
    server.write('gslb.yaml', server.read('gslb.yaml').replace('fra: [', `fra: [${address}, `))
  try {
    expect(await server.verb('config', 'pull', path('laptop'))).toMatchObject(
      says(0, /in force: the local configuration/),
    )
    expect(await apply('laptop/gslb.yaml')).toMatchObject(says(0, /nothing to apply/))

    server.write('laptop/gslb.yaml', server.read('laptop/gslb.yaml').replace('192.0.2.10', '192.0.2.11'))
    await server.verb('apply', path('laptop/gslb.yaml'), '--yes', '--reason', 'new address')
    expect(await answer()).toEqual(['192.0.2.11'])
    expect(await server.verb('config', 'show')).toMatchObject(
      says(0, /^# in force since .*: new address, from .*192.0.2.11/s),
    )

    addToCopy('192.0.2.12')
    expect(await apply('windrose.yaml')).toMatchObject(says(1, /would undo .* "windrose config pull /))
    expect(await server.verb('config', 'pull', server.folder)).toMatchObject(says(0, /old text is in .*windrose-old/))
    expect(await apply('windrose.yaml')).toMatchObject(says(0, /nothing to apply/))
    addToCopy('192.0.2.12')
    expect(await apply('gslb.yaml')).toMatchObject(says(0, /: applied/))
    addToCopy('192.0.2.13')
    server.write('windrose.yaml', `${server.read('windrose.yaml')}log: { level: warn }\n`)
    expect(await server.verb('plan', path('windrose.yaml'))).toMatchObject(says(0, /were left out, .*: log\n/))
    expect(await apply('windrose.yaml')).toMatchObject(says(0, /are not applied: log\n.*: applied/s))
    expect(await answer()).toEqual(['192.0.2.11', '192.0.2.12', '192.0.2.13'])

    // The laptop's folder is behind by now. A checkout of it knows nothing of that.
    expect(await server.verb('plan', path('laptop/gslb.yaml'))).toMatchObject(says(0, /"windrose apply" will refuse/))
    expect(await apply('laptop/gslb.yaml')).toMatchObject(says(1, /laptop was pulled before apply .* may undo/))
    cpSync(path('laptop'), path('checkout'), { recursive: true })
    expect(await apply('checkout/gslb.yaml')).toMatchObject(says(0, /: applied/))
    server.write('laptop/gslb.yaml', server.read('laptop/gslb.yaml').replace('192.0.2.11', '192.0.2.14'))
    expect(await apply('laptop/gslb.yaml')).toMatchObject(says(0, /: applied/))
    expect(await server.verb('rollback', '--yes')).toMatchObject(says(0, /192.0.2.14: 100 % -> 0 %.*rolled back/s))
    expect(await apply('laptop/gslb.yaml')).toMatchObject(says(0, /warning: .* before rollback \w+ by .*: applied/s))
  } finally {
    await server.stop()
  }
}, 600_000)
