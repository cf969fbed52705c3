import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { VERSION } from '../../packages/server/src/version.ts'
import { ROOT } from '../source-files.ts'
import { eventually, Running } from '../support/processes.ts'

// npm installs the last commit, not the working tree. Every installation builds windrose.
jest.setTimeout(900_000)
const REPOSITORY = `git+file://${ROOT}`
const COMMIT = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: ROOT, encoding: 'utf8' }).slice(0, 12)

const room = mkdtempSync(join(tmpdir(), 'windrose-install-'))
const checkout = join(room, 'checkout')
const cache = join(room, 'cache')
/** A user's shell does not have the variables that `npm run` sets for this test. */
const AS_USER = [
  ...['global_prefix', 'local_prefix', 'prefix'].flatMap((name) => ['-u', `npm_config_${name}`]),
  `npm_config_cache=${cache}`,
]
let released: Record<string, string>

beforeAll(async () => {
  await run(room, 'git', 'clone', '--quiet', ROOT, checkout)
  await run(checkout, 'npm', 'run', 'release', '--', '--only', 'npm')
  await run(room, 'tar', '-xzf', join(checkout, `release/windrose-${VERSION}.tgz`))
  released = filesOf(join(room, 'package'))
})
afterAll(() => rmSync(room, { recursive: true, force: true }))

test('release --only npm makes the npm package and no other', () => {
  expect(readdirSync(join(checkout, 'release')).sort()).toEqual(['.work', `windrose-${VERSION}.tgz`])
  expect(Object.keys(released)).toContain('dist/bundle/main.js')
})

test('in a checkout, npx and node_modules/.bin have the command, and leave the checkout as it is', async () => {
  for (const command of [['npx', '--offline', 'windrose'], ['node_modules/.bin/windrose']]) {
    expect(await run(checkout, ...command, '--version')).toBe(`${VERSION} (${COMMIT})\n`)
  }
  expect(await run(checkout, 'git', 'status', '--porcelain')).toBe('')
})

test('npm install -g from the repository gives the npm package, also over an earlier installation', async () => {
  const prefix = folder('global')
  for (const _ of ['first', 'again']) {
    await run(room, 'npm', 'install', '-g', '--prefix', prefix, REPOSITORY)
    expect(filesOf(join(prefix, 'lib/node_modules/windrose'))).toEqual(released)
  }
  await expectSteeringDemo(room, join(prefix, 'bin/windrose'))
})

test('npm install from the repository gives the npm package to a project, also without dev dependencies', async () => {
  const project = folder('project')
  writeFileSync(join(project, 'package.json'), '{}')
  await run(project, 'NODE_ENV=production', 'npm', 'install', REPOSITORY)
  expect(filesOf(join(project, 'node_modules/windrose'))).toEqual(released)
  await expectSteeringDemo(project, 'node_modules/.bin/windrose')
})

test('npx runs the demo of the npm package from the repository', async () => {
  const empty = folder('npx')
  // The first call installs: the network of the demo has no registry.
  await run(empty, 'npx', '--yes', REPOSITORY, '--version')
  const installed = readdirSync(join(cache, '_npx'))
    .map((name) => join(cache, '_npx', name))
    .find((path) => readFileSync(join(path, 'package.json'), 'utf8').includes(REPOSITORY))
  expect(filesOf(join(installed, 'node_modules/windrose'))).toEqual(released)
  await expectSteeringDemo(empty, 'npx', '--yes', REPOSITORY)
})

/** Runs the demo in a network of its own, because it has fixed ports. All its processes end with the first. */
async function expectSteeringDemo(cwd, ...windrose) {
  expect(await run(cwd, ...windrose, '--version')).toBe(`${VERSION} (${COMMIT})\n`)
  const apart = ['--map-root-user', '--net', '--pid', '--mount-proc', '--kill-child']
  const states = mkdtempSync(join(room, 'state-'))
  const command = [...AS_USER, `XDG_STATE_HOME=${states}`, ...windrose]
  const start = ['sh', '-c', 'ip link set lo up && exec env "$@" demo', 'sh', ...command]
  const demo = new Running('unshare', [...apart, ...start], { cwd })
  try {
    await eventually(
      () => demo.output,
      (output) => output.includes('Ctrl-C') || demo.process.exitCode !== null,
    )
    expect(demo.output).toContain('windrose answers for gslb.example')
    const inside = ['nsenter', '--target', `${demo.process.pid}`, '--user', '--net', '--preserve-credentials']
    const dig = [...inside, 'dig', '@127.0.0.1', '-p', '5300', 'www.gslb.example', '+short', '+time=30']
    const ask = async (client) => (await run(cwd, ...dig, `+subnet=${client}`)).trim().split('\n').sort()
    expect(await ask('81.2.69.0/24')).toEqual(['127.0.1.10', '127.0.1.11'])
    expect(await ask('8.8.8.0/24')).toEqual(['127.0.4.10', '127.0.4.11'])
    // The user may not be allowed to write beside the package.
    expect(readdirSync(join(states, 'windrose-demo'))).toContain('token')
  } finally {
    await demo.stop('SIGKILL')
  }
}

async function run(cwd, ...command) {
  const running = new Running('env', [...AS_USER, ...command], { cwd })
  if ((await running.closed) !== 0) throw new Error(`${command.join(' ')} failed: ${running.output}`)
  return running.output
}

function folder(name) {
  mkdirSync(join(room, name))
  return join(room, name)
}

/** Path -> SHA-256 */
function filesOf(root) {
  const digest = (file) => createHash('sha256').update(readFileSync(join(root, file)))
  return Object.fromEntries(
    readdirSync(root, { recursive: true })
      .filter((file) => statSync(join(root, file)).isFile())
      .map((file) => [file, digest(file).digest('hex')]),
  )
}
