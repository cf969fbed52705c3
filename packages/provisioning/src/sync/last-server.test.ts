import { awaitRelief } from './last-server.ts'

function server(...waitingFor) {
  const status = { ready: waitingFor.length === 0, waitingFor, problems: [], stores: [], agents: [] }
  return { member: { kind: 'server' }, state: { shell: { read: async () => JSON.stringify(status) } } }
}
const DEAF = 'DNS: this machine has none of the listen addresses'

test('a server is not restarted if the other has stopped answering since the plan', async () => {
  const own = server()
  await expect(awaitRelief(own, [own, server(DEAF)], 0)).rejects.toThrow('no other server answers')
})

test('a server may be restarted if another answers without being ready, or if it does not answer itself', async () => {
  await expect(awaitRelief(server(), [server('health: no results')], 0)).resolves.toBeUndefined()
  await expect(awaitRelief(server(DEAF), [server(DEAF)], 0)).resolves.toBeUndefined()
})
