import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs'
import { getPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { buildSync } from 'esbuild'
import { eventually, Running, WINDROSE } from '../support/processes.ts'
import { startServer } from '../support/server.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-footprint-'))
afterAll(() => rmSync(folder, { recursive: true }))

const configuration = (checks: string): string => `
sites: { fra: { country: DE } }
checks: { open: { type: tcp, port: 1 } }
services: { web: { policy: nearest, checks: [${checks}], pools: { fra: [127.0.0.1] } } }
zones: { gslb.example: { records: zone, steer: { www: web } } }
health: { control: [] }
server: { resolvers: ["127.0.0.1:1"] }
`

const zone = '@ 60 IN SOA ns hostmaster 1 1h 15m 1w 30s\n  60 IN NS ns\nns 60 IN A 192.0.2.53\n'
const limitsOf = ({ process }) =>
  readFileSync(`/proc/${process.pid}/cmdline`, 'utf8').match(/--max.semi.space.size=\d+/g)

test.each([
  ['limits its young objects', {}, ['--max-semi-space-size=4']],
  ['keeps the limit on its command line', { node: ['--max_semi_space_size=8'] }, ['--max_semi_space_size=8']],
  ['keeps the limit in NODE_OPTIONS', { env: { NODE_OPTIONS: '--max-semi-space-size=8' } }, null],
])('a server %s', async (_, options, limits) => {
  const server = await startServer({ 'windrose.yaml': configuration(''), zone }, options)
  try {
    expect(limitsOf(server.running)).toEqual(limits)
  } finally {
    await server.stop()
  }
})

test.each([
  ['under a parent that talks to it', 'process.channel = {}', null],
  [
    'on a later Node.js, which has the flags',
    'Object.defineProperty(process.versions, "node", { value: "99.0.0" })',
    ['--max-semi-space-size=4'],
  ],
])('a server that starts %s gets the right limits', async (_, code, limits) => {
  const node = ['--import', `data:text/javascript,${code}`]
  const server = await startServer({ 'windrose.yaml': configuration(''), zone }, { node })
  try {
    expect(limitsOf(server.running)).toEqual(limits)
  } finally {
    await server.stop()
  }
})

test('an agent limits its young objects, and keeps the descriptors that it has got: a file to read, and a lock', async () => {
  writeFileSync(join(folder, 'password'), 'secret', { mode: 0o600 })
  const own = ['--vantage', 'fra', '--state-dir', join(folder, 'agent'), '--no-control', '--resolver', '127.0.0.1:1']
  const args = [WINDROSE, 'agent', ...own, '--store', 'redis://127.0.0.1:1', '--password-file', '/dev/fd/7']
  const agent = new Running('sh', [
    '-c',
    'exec "$@" 7< "$0" 9< "$0"',
    join(folder, 'password'),
    process.execPath,
    ...args,
  ])
  try {
    await eventually(
      () => agent.output,
      (output) => output.includes('"event":"started"'),
    )
    expect(limitsOf(agent)).toEqual(['--max-semi-space-size=4'])
    expect(readlinkSync(`/proc/${agent.process.pid}/fd/9`)).toBe(join(folder, 'password'))
  } finally {
    await agent.stop()
  }
})

test('a server loads no Redis client without stores, and no prober until a check is used', async () => {
  const list = join(folder, 'modules')
  const node = ['--import', pathToFileURL(join(__dirname, '../support/list-modules.mjs')).href]
  const server = await startServer({ 'windrose.yaml': configuration(''), zone }, { node, env: { MODULE_LIST: list } })
  const files = (): string[] => readFileSync(list, 'utf8').trim().split('\n')
  // The bundle names the source of each of its parts in a comment.
  const has = (part: string): boolean => files().some((file) => readFileSync(file, 'utf8').includes(part))
  try {
    const parts = ['/fastify/', '/zod/v4/locales/en.js', '/zod/v4/locales/de.js', '/ioredis/', '/prober-worker.ts']
    expect(parts.filter(has)).toEqual(['/fastify/', '/zod/v4/locales/en.js'])
    server.write('windrose.yaml', configuration('open'))
    expect(await server.reload()).toBe(200)
    await eventually(() => has('/prober-worker.ts'), Boolean)
  } finally {
    await server.stop()
  }
})

/** Runs a module that has the exports of a file of packages/system as `system`. Returns what it prints. */
function runWith(file: string, script: string, before: readonly string[] = [], flags: readonly string[] = []): string {
  const outfile = join(folder, 'script.mjs')
  const contents = `import * as system from './${file}'\n${script}`
  const resolveDir = join(__dirname, '../../packages/system/src')
  buildSync({
    stdin: { contents, resolveDir },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    external: ['koffi'],
  })
  const [program, ...args] = [...before, process.execPath, '--no-warnings', ...flags, outfile]
  const { stdout, stderr } = spawnSync(program!, args, { encoding: 'utf8' })
  return (stdout + stderr).trim()
}

describe('shrinking a heap', () => {
  const script = (numbers: number): string => `
    globalThis.kept = new Array(${numbers}).fill(0.5)
    const garbage = new WeakRef({})
    setTimeout(async () => {
      const alive = setInterval(() => {}, 1000)
      await system.shrinkHeap()
      console.log(garbage.deref() === undefined ? 'collected' : 'left')
      clearInterval(alive)
    }, 1)`

  test('collects the garbage of a small one', () => {
    expect(runWith('return-memory.ts', script(10))).toBe('collected')
  })

  test('does not pause a thread with a large one', () => {
    const flags = ['--initial-old-space-size=512', '--no-incremental-marking']
    expect(runWith('return-memory.ts', script(5_000_000), [], flags)).toBe('left')
  })

  test('is left out where the inspector is forbidden', () => {
    const permission = ['--permission', '--experimental-permission'].find((flag) =>
      process.allowedNodeEnvironmentFlags.has(flag),
    )!
    expect(runWith('return-memory.ts', script(10), [], [permission, '--allow-fs-read=*'])).toBe('left')
  })
})

const ON_ONE_CORE = [
  'taskset',
  '-c',
  /(?<=Cpus_allowed_list:\s+)\d+/.exec(readFileSync('/proc/self/status', 'utf8'))![0],
]

const HELPING_NICE = process.getuid() === 0 ? 6 : 10
const AS_HELPER = `setPriority(Math.max(${HELPING_NICE}, getPriority()))`

test.each([
  ['a busy helper, up to the limit', `${AS_HELPER}; while (true);`, '', getPriority() < HELPING_NICE],
  ['no helper that sleeps', `${AS_HELPER}; Atomics.wait(workerData, 0, 0)`, '', false],
  ['no other busy thread of a low priority', 'system.yieldThread(); while (true);', '', false],
  ['nobody if its own priority is as low', `${AS_HELPER}; while (true);`, AS_HELPER, false],
])('on one core, a thread waits for %s', (_, work, prepare, waits) => {
  const script = `
    import { once } from 'node:events'
    import { getPriority, setPriority } from 'node:os'
    import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads'
    if (!isMainThread) {
      parentPort.postMessage('works')
      ${work}
    }
    await once(new Worker(new URL(import.meta.url), { workerData: new Int32Array(new SharedArrayBuffer(4)) }), 'message')
    await new Promise((resolve) => setTimeout(resolve, 100))
    ${prepare}
    const reaches = (limitMs) => {
      const end = performance.now() + limitMs
      system.waitForHelpers(limitMs)
      return performance.now() >= end
    }
    // A busy thread also sleeps now and then, for a lock or a page.
    console.log(${waits} ? Array(20).fill(100).some(reaches) : reaches(60_000))
    process.exit()`
  expect(runWith('thread-priority.ts', script, ON_ONE_CORE)).toBe(String(waits))
})

test.each([undefined, '2'])(
  'files are read at the priority of the process, with a UV_THREADPOOL_SIZE of %s',
  (size) => {
    const script = `
    import { readFile } from 'node:fs/promises'
    await system.yieldHelpers()
    const niceOf = async (thread) => (await readFile('/proc/' + thread + '/stat', 'latin1')).split(') ')[1].split(' ')[16]
    const readers = await Promise.all(Array(200).fill('thread-self').map(niceOf))
    console.log(readers.every((nice) => nice === readers[0]) && readers[0] === (await niceOf('self')))`
    expect(runWith('thread-priority.ts', script, size ? ['env', `UV_THREADPOOL_SIZE=${size}`] : [])).toBe('true')
  },
)

const canMount = spawnSync('unshare', ['-rm', 'mount', '-t', 'tmpfs', 'none', folder]).status === 0

;(canMount ? test : test.skip).each([
  ['exec', 'kept'],
  ['noexec', 'no program may run from'],
])('the program is copied to a file system with %s only if it can run there', (option, outcome) => {
  const state = mkdtempSync(join(folder, 'state-'))
  const mounted = ['unshare', '-rm', 'sh', '-c', `mount -t tmpfs -o ${option} none "$0" && exec "$@"`, state]
  const script = `
    const installed = new URL(${JSON.stringify(pathToFileURL(join(__dirname, '../../bin/')))})
    console.log(await system.keepProgram(installed, ${JSON.stringify(join(state, 'program'))}).then(() => 'kept', String))`
  expect(runWith('kept-program.ts', script, mounted)).toContain(outcome)
})
