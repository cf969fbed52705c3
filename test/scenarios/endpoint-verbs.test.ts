import { join } from 'node:path'
import { eventually, windrose } from '../support/processes.ts'
import { startServer } from '../support/server.ts'

const FILES = {
  'windrose.yaml': `
health: { control: [] }
sites: { fra: { country: DE }, iad: { country: US } }
services: { web: { policy: failover, pools: { fra: [], iad: [127.0.2.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
server: { udp_threads: 1, stop_delay: 0s }
`,
  zone: '$TTL 1h\n@ SOA ns1 hostmaster 1 1h 15m 1w 30s\n@ NS ns1\nns1 A 127.0.0.1\n',
  'tokens.yaml': '{}',
}

test('a machine registers itself with a limited token, and an operator sees and removes it', async () => {
  const server = await startServer(FILES, { control: (own) => `listen: ${own}, tokens: tokens.yaml` })
  const output = async (line: string) => (await server.verb(...line.split(' '))).output
  try {
    const file = ['--file', join(server.folder, 'tokens.yaml')]
    const limits = '--role register --site fra --network 127.0.1.0/24 --network 2001:db8::/32'.split(' ')
    const made = await windrose('keys', 'token', 'web-fra', ...limits, ...file)
    server.write('token', /^[\w-]{43}$/m.exec(made.output)![0])
    expect((await windrose('keys', 'tokens', ...file)).output).toContain(
      'site fra; network 127.0.1.0/24, 2001:db8::/32',
    )
    const add = (id: string) => output(`endpoint add ${id} --weight 2 --for 10m --token-file ${server.folder}/token`)
    await eventually(
      () => add('web/fra/127.0.1.1'),
      (text) => text.includes('added web/fra/127.0.1.1 until'),
    )
    expect(await add('web/fra/127.0.3.1')).toContain('is limited to the network')
    expect(await add('web/127.0.1.1')).toContain('expected service/site/address')
    expect(await output('endpoint list web')).toMatch(/127.0.1.1 +up +2 +endpoint:127.0.1.1 +20.*\n.* configuration/)
    expect(await output('status web')).toMatch(/web\/fra\/127.0.1.1 +endpoint:127.0.1.1 +up/)
    expect(await output('source list')).toMatch(/web\/fra +endpoint:127.0.1.1 +1 .* web-fra +expires/)
    expect(await server.verb('endpoint', 'remove', 'web/iad/127.0.2.1')).toMatchObject({
      code: 1,
      output: expect.stringContaining('stays: the configuration has it'),
    })
    expect(await output('source retire fra endpoint:127.0.1.1')).toContain('removed web/fra/127.0.1.1')
    expect(await output('endpoint remove web/fra/127.0.1.1')).toContain('nothing to remove')
    expect(await output('history')).toContain('source endpoint:127.0.1.1 of web/fra added 127.0.1.1 (web-fra)')
  } finally {
    await server.stop()
  }
})

test('endpoint add sets the weight that it is given, or fails and adds nothing', async () => {
  const services = `services:
  web: { policy: failover, pools: { fra: [], iad: [127.0.2.1] } }`
  const server = await startServer({
    ...FILES,
    'windrose.yaml': FILES['windrose.yaml'].replace(/services:.*/, services),
  })
  const run = (line: string) => server.verb('endpoint', ...line.split(' '))
  try {
    for (const [id, why] of [
      ['web/iad/127.0.2.1', 'the configuration has this endpoint with the weight 1'],
      ['web/fra/127.0.2.1', 'the configuration has this address at iad'],
    ]) {
      const output = expect.stringContaining(`${id} was not added: --weight 9 has no effect, because ${why}`)
      expect(await run(`add ${id} --weight 9`)).toMatchObject({ code: 1, output })
    }
    expect((await run('list')).output).not.toContain('endpoint:')
    expect(await run('add web/iad/127.0.2.1 --weight 1')).toMatchObject({ code: 0 })
    expect(await run('add web/iad/127.0.2.1 --weight 9')).toMatchObject({
      code: 1,
      output: expect.stringContaining('was renewed'),
    })
    for (const weight of [2, 7]) {
      expect(await run(`add web/iad/127.0.2.3 --weight ${weight}`)).toMatchObject({ code: 0 })
      expect((await run('list web')).output).toMatch(new RegExp(`127.0.2.3 +up +${weight} `))
    }
  } finally {
    await server.stop()
  }
})
