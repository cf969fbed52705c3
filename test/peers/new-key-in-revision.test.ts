import { join } from 'node:path'
import { TestFleet } from '../support/fleet.ts'
import { eventually } from '../support/processes.ts'
import { buildRelease, programIn } from '../support/release-build.ts'
import { startServer } from '../support/server.ts'

const settings = (defaults, checks = '') => `
sites: { ams: { country: NL } }
check_defaults: { ${defaults} }
checks: { ${checks} }
services: { web: { policy: all, pools: { ams: [192.0.2.1] } } }
`

test('a server of 749c1a34 stops a revision with new keys, and takes one without them', async () => {
  const program = programIn(buildRelease('749c1a34'))
  const fleet = await TestFleet.start({ servers: ['ams', 'ord'] })
  const filesOf = (vantage) => ({
    'windrose.yaml': `${settings('interval: 5s')}revisions: on\n${fleet.health(vantage)}\n`,
  })
  const [ams, ord] = await Promise.all([startServer(filesOf('ams')), startServer(filesOf('ord'), { program })])
  const untilSettled = () =>
    eventually(
      async () => (await fetch(`${ams.api}/api/v1/rollouts`)).json(),
      ({ settled, servers }) => settled && servers.filter(({ state }) => state === 'current').length === 2,
    )
  const apply = (defaults, checks) => {
    ams.write('next.yaml', settings(defaults, checks))
    return ams.verb('apply', join(ams.folder, 'next.yaml'), '--yes')
  }
  try {
    const { head } = await untilSettled()
    expect(await apply('inherit: per_key, interval: 5s')).toMatchObject({
      code: 1,
      output: expect.stringMatching(/ord\/ns1.*unknown key "inherit"/s),
    })
    expect((await untilSettled()).head).toBe(head)
    const roles = 'role: { type: tcp, port: 6379, expect_text: master, passive_when: { body: slave } }'
    expect(await apply('interval: 5s', roles)).toMatchObject({
      code: 1,
      output: expect.stringMatching(/ord\/ns1.*"passive_when" is for http and https checks/s),
    })
    expect((await untilSettled()).head).toBe(head)
    expect(await apply('interval: 4s')).toMatchObject({ code: 0 })
    expect((await untilSettled()).head).not.toBe(head)
  } finally {
    await Promise.all([ams.stop(), ord.stop()])
    await fleet.stop()
  }
}, 1_800_000)
