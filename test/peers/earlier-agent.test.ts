import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { TestFleet } from '../support/fleet.ts'
import { Origin } from '../support/origins.ts'
import { eventually } from '../support/processes.ts'
import { buildRelease, programIn } from '../support/release-build.ts'
import { startServer } from '../support/server.ts'
import { statusOf } from '../support/status.ts'

test.each([
  ['bcc11872', 'keep_connection: 10m'],
  ['7faabb54', 'keep_connection: 10m, when_unreliable: avoid, vantages: all'],
])(
  'an agent of %s votes on a check with %s',
  async (release, keys) => {
    const program = programIn(buildRelease(release))
    const fleet = await TestFleet.start({ servers: ['ams'], agents: ['ord'] })
    const origin = Origin.http('127.0.0.1', await freePort())
    await origin.open()
    const agent = fleet.startAgent('ord', fleet.stores, program)
    const server = await startServer({
      'windrose.yaml': `
sites: { ams: { country: NL } }
checks: { web: { type: http, port: ${origin.port}, interval: 2s, down_after: 2s, ${keys} } }
services: { web: { policy: failover, checks: [web], pools: { ams: [127.0.0.1] } } }
${fleet.health('ams')}
`,
    })
    const untilBothSee = (wanted) =>
      eventually(
        async () =>
          ((await (await fetch(`${server.api}/api/v1/services/web`)).json()).endpoints[0].seen ?? []).map(
            ({ verdict }) => verdict,
          ),
        (verdicts) => verdicts.join() === `${wanted},${wanted}`,
      )
    try {
      await untilBothSee('up')
      await origin.close()
      await untilBothSee('down')
      expect((await statusOf(server)).agents).toMatchObject([{ state: 'voting', targets: 1 }])
    } finally {
      await Promise.all([server.stop(), agent.stop(), origin.close()])
      await fleet.stop()
    }
  },
  1_800_000,
)
