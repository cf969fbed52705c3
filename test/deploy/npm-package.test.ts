import { spawnSync } from 'node:child_process'
import { Resolver } from 'node:dns/promises'
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { Running } from '../support/processes.ts'
import { startServer } from '../support/server.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-release-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

test('the npm package needs no other package, and serves its example outside the workspace', async () => {
  const write = `import { writePackage } from '${join(ROOT, 'scripts/release/npm-package.mjs')}'
    await writePackage(${JSON.stringify(folder)}, { version: '9.8.7', processors: [process.arch] })`
  const writing = new Running(process.execPath, ['--input-type=module', '--eval', write])
  expect([await writing.closed, writing.output]).toEqual([0, ''])
  expect(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).dependencies).toBeUndefined()

  const example = (name: string) => readFileSync(join(ROOT, 'deploy/debian', name), 'utf8')
  const files = {
    // The test uses its own addresses and folder.
    'windrose.yaml': example('windrose.yaml').replace(/^(listen|state_dir): .*$/gm, ''),
    'gslb.example.zone': example('gslb.example.zone'),
  }
  const server = await startServer(files, { program: join(folder, 'bin/windrose.js') })
  try {
    const resolver = new Resolver()
    resolver.setServers([`127.0.0.1:${server.port}`])
    expect(await resolver.resolve4('www.gslb.example')).toEqual(['192.0.2.10'])
    // Checks that the included native code works: without it UDP would still work, but slowly.
    expect(server.running.output).toContain('"transport":"mmsg"')
  } finally {
    await server.stop()
  }
})

test.each([
  [['--only', 'debian'], 'invalid --only "debian": expected npm'],
  [['--only', 'npm', '--verify'], '--verify needs all packages'],
  [['--npm'], "Unknown option '--npm'"],
])('release refuses %j before it builds anything', (args, message) => {
  const release = spawnSync(process.execPath, ['scripts/release.mjs', ...args], { cwd: ROOT, encoding: 'utf8' })
  expect(release).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) })
})

test('release --verify names the missing tools before it builds anything', () => {
  const options = { cwd: ROOT, encoding: 'utf8', env: { PATH: folder } }
  const release = spawnSync(process.execPath, ['scripts/release.mjs', '--verify'], options)
  expect(release).toMatchObject({
    status: 1,
    stdout: '',
    stderr: expect.stringMatching(/dpkg-deb.*install mmdebstrap.*install crun.*install qemu-user-static/s),
  })
})

test('the command of a checkout that is not built says how to build it', () => {
  const command = join(folder, 'checkout/bin/windrose.mjs')
  cpSync(join(ROOT, 'bin/windrose.js'), command)
  const ran = spawnSync(process.execPath, [command], { encoding: 'utf8' })
  expect(ran).toMatchObject({ status: 1, stderr: expect.stringContaining('npm run setup') })
})
