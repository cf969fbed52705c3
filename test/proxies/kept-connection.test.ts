import { eventually } from '../support/processes.ts'
import { verdictOf } from '../support/status.ts'
import { ADDRESSES, useSites } from './sites.ts'

const { start, ask, server, agent } = useSites()

test('with the recipe for nginx, a client of Node.js is served by the other site over the connection that it keeps', async () => {
  const fra = await start('fra', { recipe: 'nginx' })
  await start('iad', { recipe: 'nginx' })
  const verdict = () => verdictOf(server(), `www/fra/${ADDRESSES.fra}`)
  const connections = () =>
    Object.values(agent().freeSockets).flatMap((sockets) => sockets.map(({ localPort }) => localPort))
  await eventually(verdict, (state) => state === 'up')
  expect(await ask()).toBe('fra')
  const kept = await eventually(connections, ({ length }) => length > 0)

  fra.killApplication()
  await eventually(ask, (site) => site === 'iad')
  expect(await eventually(connections, ({ length }) => length > 0)).toEqual(kept)
  expect(['down', 'flapping']).toContain(await verdict())
})
