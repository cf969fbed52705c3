import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { CONFIG } from '../../packages/server/src/testing/server.ts'
import { openTeams } from '../../packages/server/src/testing/teams.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { eventually, Running } from '../support/processes.ts'

jest.setTimeout(300_000)

const PASSWORD = 'pass wörd'
const BCRYPT = '$2b$04$JjVrivD5Snoj5A5.uYhGDu9hJ7FSE4zR7bbH7UNG8lRAEEvGiQRqS'

test('an Alertmanager behind basic authentication takes alerts once the file has the right password', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-alertmanager-'))
  const address = `127.0.0.1:${await freePort()}`
  const password = join(folder, 'password')
  writeFileSync(password, 'wrong\n', { mode: 0o600 })
  writeFileSync(join(folder, 'main.yml'), 'route: { receiver: none }\nreceivers: [{ name: none }]')
  writeFileSync(join(folder, 'web.yml'), `basic_auth_users: { dns: "${BCRYPT}" }`)
  const teams = await openTeams([])
  const alertmanager = new Running('prometheus-alertmanager', [
    `--config.file=${folder}/main.yml`,
    `--web.config.file=${folder}/web.yml`,
    `--storage.path=${folder}/data`,
    `--web.listen-address=${address}`,
    // No cluster: it would gossip on all interfaces.
    '--cluster.listen-address=',
  ])
  try {
    const notify = [
      { url: `http://${address}`, format: 'alertmanager', auth: { user: 'dns', password_file: password } },
    ]
    teams.server.writeConfig(`revisions: on\n${CONFIG}notify: ${JSON.stringify(notify)}`)
    await teams.server.reloader.reload('api')
    const send = async () => (await teams.send('own', 'POST /notify/test', {})).json().receivers[0]
    await eventually(send, ({ reason }) => reason.startsWith('status 401'))
    writeFileSync(password, `${PASSWORD}\n`)
    expect(await send()).toMatchObject({ result: 'accepted' })
  } finally {
    await alertmanager.stop()
    await teams.close()
    rmSync(folder, { recursive: true })
  }
})
