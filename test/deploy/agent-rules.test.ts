import { execFileSync, execSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fetchApi } from '../../bench/src/measure/fetch-api.ts'
import { freePort } from '../../packages/store/src/testing/free-port.ts'
import { Origin } from '../support/origins.ts'
import { eventually, Running, WINDROSE, windrose } from '../support/processes.ts'

const FRA = '127.33.0.53'
const IAD = '127.34.0.53'
const API = `http://${FRA}:8053`
const ENDPOINTS = ['127.33.0.10', '127.34.0.10']
const ADDED = '127.33.0.11'

/** The tests are one story. */
describe('a fleet of init whose stores lack the rule for the votes of an agent', () => {
  const dir = mkdtempSync(join(tmpdir(), 'windrose-agent-rules-'))
  const settingsOf = (server) => join(dir, server, 'redis/redis-windrose.conf')
  const startStore = (server) => new Running('redis-server', [settingsOf(server)])
  let origins = []
  let stores = []
  let programs = []

  const until = (isRight) =>
    eventually(async () => {
      const status = await (await fetchApi(`${API}/api/v1/status`).catch(() => undefined))?.json()
      const { state, targets } = status?.agents[0] ?? {}
      return {
        state,
        targets,
        refusal: status?.problems.find(({ subject, kind }) => kind === 'store_refuses' && subject === 'sin/agent')
          ?.message,
      }
    }, isRight)
  const commandsInStatus = async () => {
    const { output } = await windrose('status', '--api', API)
    return [...output.matchAll(/run "(.+?)"/g)].map(([, command]) => command)
  }

  beforeAll(async () => {
    const check = await freePort()
    const dns = await freePort()
    origins = [...ENDPOINTS, ADDED].map((address) => Origin.http(address, check))
    for (const origin of origins) await origin.open()
    await windrose(
      ...['init', '--dir', dir, '--zone', 'gslb.example', '--site', `fra=${ENDPOINTS[0]}`, `iad=${ENDPOINTS[1]}`],
      ...['--check', `tcp:${check}`, '--servers', `fra=${FRA}:${dns},iad=${IAD}:${dns}`, '--agent', 'sin'],
    )
    for (const server of ['ns1', 'ns2']) {
      const earlier = readFileSync(settingsOf(server), 'utf8').replace(/(sin\/agent:detail) ~[^&]+/, '$1 ')
      // The second store stands for one that somebody administers with redis-cli.
      writeFileSync(settingsOf(server), earlier + (server === 'ns2' ? 'user admin on >secret +@all\n' : ''))
    }
    stores = ['ns1', 'ns2'].map(startStore)
    const steps = readFileSync(join(dir, 'NEXT-STEPS.txt'), 'utf8').matchAll(/^ +windrose ((?:serve|agent) .*)/gm)
    programs = [...steps].map(([, words]) => new Running(WINDROSE, words.split(' '), { cwd: dir }))
  })

  afterAll(async () => {
    await Promise.all([...programs, ...stores].map((running) => running.stop()))
    for (const origin of origins) await origin.close()
    rmSync(dir, { recursive: true })
  })

  test('status names the stores that refuse the votes on an added endpoint, and the agent keeps its other votes', async () => {
    await until(({ state, targets }) => state === 'voting' && targets === 2)
    const token = ['--token-file', join(dir, 'operator/admin.token')]
    expect(await windrose('endpoint', 'add', `web/fra/${ADDED}`, '--api', API, ...token)).toMatchObject({ code: 0 })
    // The agent reports the refusal in a beat, so its beats pass although a part does not.
    await until(
      ({ state, targets, refusal }) =>
        state === 'voting' && targets === 2 && refusal?.includes(FRA) && refusal.includes(IAD),
    )
  })

  test('the agent votes on the endpoint after the command for a file of init has repaired one store', async () => {
    const [edit, restart] = (await commandsInStatus())[0].split(' && ')
    expect(restart).toBe('systemctl restart redis-server@windrose')
    execSync(edit.replace('/etc/redis/redis-windrose.conf', settingsOf('ns1')))
    await stores[0].stop()
    stores[0] = startStore('ns1')
    await until(({ targets, refusal }) => targets === 3 && refusal?.includes(IAD) && !refusal.includes(FRA))
  })

  test('the problem ends after the command for redis-cli has repaired the other store', async () => {
    const tls = ['--tls', '--cacert', join(dir, 'operator/ca.crt')]
    const login = ['-h', IAD, '-p', '6380', ...tls, '--user', 'admin', '--pass', 'secret', '--no-auth-warning']
    const redisCli = (input) => execFileSync('redis-cli', login, { input, encoding: 'utf8' })
    const passwords = () => redisCli('ACL LIST').match(/#\w+/g)
    const before = passwords()
    expect(redisCli((await commandsInStatus())[1])).toBe('OK\n')
    await until(({ state, targets, refusal }) => state === 'voting' && targets === 3 && refusal === undefined)
    expect(passwords()).toEqual(before)
  })
})
