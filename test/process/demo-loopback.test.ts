import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually, Running, WINDROSE } from '../support/processes.ts'

const FRANKFURT = '127.0.1.10 127.0.1.11'
const ASHBURN = '127.0.2.10 127.0.2.11'
const ONE_ADDRESS = 'ip link set lo up && ip address flush dev lo && ip address add 127.0.0.1/32 dev lo'

describe('the demo where loopback has only 127.0.0.1', () => {
  const env = { WINDROSE_STATE_DIR: mkdtempSync(join(tmpdir(), 'windrose-demo-')) }
  const started: Running[] = []
  let demo: Running

  /** Starts a program in the network of the demo. */
  function start(...command: string[]): Running {
    const inside = ['--target', `${demo.process.pid}`, '--user', '--net', '--preserve-credentials']
    started.push(new Running('nsenter', [...inside, ...command], { env }))
    return started.at(-1)!
  }

  async function run(...command: string[]): Promise<{ code: number | null; output: string }> {
    const running = start(...command)
    return { code: await running.closed, output: running.output }
  }

  const windrose = (...args: string[]) => run(process.execPath, WINDROSE, ...args)

  const untilPrinted = (running: Running, text: string) =>
    eventually(
      () => running.output,
      (output) => output.includes(text),
    )

  const untilLondonGets = (addresses: string) =>
    eventually(
      () => run('dig', '@127.0.0.1', '-p', '5300', 'www.gslb.example', '+subnet=81.2.69.0/24', '+short'),
      ({ output }) => output.trim().split('\n').sort().join(' ') === addresses,
    )

  beforeAll(async () => {
    const command = ['sh', '-c', `${ONE_ADDRESS} && exec "$@"`, 'sh', process.execPath, WINDROSE, 'demo']
    demo = new Running('unshare', ['--map-root-user', '--net', ...command], { env })
    await untilPrinted(demo, 'Ctrl-C ends it')
  })

  afterAll(async () => {
    await Promise.all([demo, ...started].map((running) => running.stop()))
    rmSync(env.WINDROSE_STATE_DIR, { recursive: true, force: true })
  })

  test('the traffic of the demo reaches its server', async () => {
    await eventually(
      () => windrose('top', '--json'),
      ({ output }) => output.includes('canary.gslb.example'),
    )
  })

  test('London gets Frankfurt, then Ashburn while Frankfurt is killed, and Frankfurt when it is healed', async () => {
    await untilLondonGets(FRANKFURT)
    expect((await windrose('demo', 'kill', 'fra')).code).toBe(0)
    await untilLondonGets(ASHBURN)
    expect((await windrose('demo', 'heal', 'fra')).code).toBe(0)
    await untilLondonGets(FRANKFURT)
  })

  test('a second demo ends with one message, because its origins cannot listen', async () => {
    expect(await windrose('demo')).toEqual({
      code: 3,
      output: expect.stringMatching(/^windrose: the origin of \w+ cannot listen on [\d.:]+ the port is in use.*\n$/),
    })
  })

  test('the demo ends with one message if another program has the port of a site that is healed', async () => {
    await windrose('demo', 'kill', 'sin')
    await untilPrinted(demo, 'origins of sin stopped')
    const listen = "net.createServer((one) => one.destroy()).listen(18083, '127.0.0.1', () => console.log('listening'))"
    await untilPrinted(start(process.execPath, '-e', listen), 'listening')
    await windrose('demo', 'heal', 'sin')
    // The origins share the output of the demo, so it closes only when they have ended too.
    expect(await demo.closed).toBe(3)
    expect(demo.output.match(/the origin of sin cannot listen on 127\.0\.0\.1:18083/g)).toHaveLength(1)
  })
})
