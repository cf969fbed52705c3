/** The real apt and dpkg, with a repository of two small packages, and a folder in place of the machine. */
import { execFileSync, spawn } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { eventually } from '../support/processes.ts'
import { evaluate, evaluation } from '../support/scripts.ts'

const PEER = "{ 'some-peer': 'peer' }"
let folder: string
let env: NodeJS.ProcessEnv

function write(path: string, text = ''): void {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text, { mode: 0o755 })
}

const filesIn = (path: string) => readdirSync(join(folder, path), { recursive: true, encoding: 'utf8' }).sort()

/** Returns the entry of the package for the list of the repository. */
function buildPackage(name: string, fields: string, files: Record<string, string>): string {
  const control = `Package: ${name}\nVersion: 1\nArchitecture: all\nMaintainer: test\nDescription: test\n${fields}`
  for (const [path, text] of Object.entries({ ...files, 'DEBIAN/control': control })) write(`${name}/${path}`, text)
  execFileSync('dpkg-deb', ['--root-owner-group', '--build', join(folder, name)])
  const archive = readFileSync(join(folder, `${name}.deb`))
  return `${control}Filename: ./${name}.deb\nSize: ${archive.length}\nSHA256: ${createHash('sha256').update(archive).digest('hex')}\n`
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'windrose-debian-'))
  const machine = join(folder, 'machine')
  const peer = buildPackage('peer', 'Depends: library\n', {
    'usr/bin/some-peer': '#!/bin/sh\ncat "$LD_LIBRARY_PATH/library"; echo "$@"',
    'lib/systemd/system/some-peer.service': '[Service]\nExecStart=some-peer\n[Install]\nWantedBy=multi-user.target\n',
    'etc/init.d/some-peer': '#!/bin/sh\n### BEGIN INIT INFO\n# Default-Start: 2\n# Default-Stop:\n### END INIT INFO\n',
    // It enables the service as debhelper's scripts do. It only looks for the helpers that start one: they would ask the real init.
    'DEBIAN/postinst': `#!/bin/sh -e
      { command -v invoke-rc.d; command -v deb-systemd-invoke; } > ${folder}/starters
      while [ -e ${folder}/hold ]; do sleep 0.05; done
      update-rc.d some-peer defaults
      if deb-systemd-helper --quiet was-enabled some-peer.service; then deb-systemd-helper enable some-peer.service; fi`,
  })
  write('Packages', `${peer}\n${buildPackage('library', '', { 'usr/lib/any-linux-gnu/library': 'linked ' })}`)
  write('machine/etc/apt/sources.list', `deb [trusted=yes] copy:${folder} ./\n`)
  write('machine/var/lib/dpkg/status')
  for (const path of ['etc/apt/apt.conf.d', 'etc/apt/preferences.d', 'var/cache/apt', 'var/lib/apt', 'var/log/apt']) {
    mkdirSync(join(machine, path), { recursive: true })
  }
  write(
    'apt.conf',
    `Dir "${machine}"; Dir::State::status "${machine}/var/lib/dpkg/status"; APT::Sandbox::User "root";
    APT::Update::Post-Invoke-Success { "touch ${machine}/hook"; };
    DPkg::Options { "--root=${machine}"; "--log=/dev/null"; "--force-script-chrootless"; "--force-not-root"; };\n`,
  )
  env = { ...process.env, APT_CONFIG: join(folder, 'apt.conf'), XDG_CACHE_HOME: join(folder, "user's cache") }
})
afterEach(() => rmSync(folder, { recursive: true, maxRetries: 5 }))

;(existsSync('/usr/bin/apt-get') ? describe : describe.skip)('on Debian', () => {
  const useUnpacked = () => evaluate(['peers', 'run'], `[unpackPeers(${PEER}), run('some-peer', ['runs'])]`, env)
  const links = () => filesIn('machine/etc').filter((path) => /(\.wants|rc\d\.d)\//.test(path))

  test('a missing program is unpacked once with its library, although apt has no lists, and the machine stays as it is', () => {
    const before = filesIn('machine')
    const stdout = expect.stringContaining('linked runs')
    expect(useUnpacked()).toMatchObject({ status: 0, stdout, stderr: expect.stringContaining('Unpacking peer') })
    expect(useUnpacked()).toMatchObject({ status: 0, stdout, stderr: '' })
    expect(filesIn('machine')).toEqual(before)
  })

  test('if the download fails or there is no apt, the run says how to get the program', () => {
    const refusal = { status: 1, stderr: expect.stringMatching(/need some-peer .* apt-get install .* peer\n$/) }
    rmSync(join(folder, 'library.deb'))
    expect(useUnpacked()).toMatchObject(refusal)
    expect(filesIn("user's cache/windrose/programs")).toEqual(['bin'])
    for (const call of ['unpackPeers', 'installPeers']) {
      expect(evaluate(['peers'], `${call}(${PEER})`, { ...env, PATH: folder })).toMatchObject(refusal)
    }
  })

  test('apt alone enables the service of the package', () => {
    for (const args of [['update'], ['install', '-y', 'peer']]) execFileSync('apt-get', args, { env })
    expect(links()).toEqual(['rc2.d/S01some-peer', 'systemd/system/multi-user.target.wants/some-peer.service'])
  })

  test.each(['SIGINT', 'SIGKILL'])(
    'after %s an installation still completes, and its service stays disabled through an upgrade',
    async (signal) => {
      write('hold')
      const args = evaluation(['debian/install-packages'], "installPackages(['peer'])")
      const installer = spawn(process.execPath, args, { cwd: ROOT, env, detached: true })
      await eventually(() => existsSync(join(folder, 'starters')) || installer.exitCode !== null, Boolean)
      process.kill(-installer.pid!, signal)
      rmSync(join(folder, 'hold'))
      await once(installer, 'close')
      const read = (path: string) => readFileSync(join(folder, path), 'utf8')
      expect(read('machine/var/lib/dpkg/status')).toContain('Package: peer\nStatus: install ok installed')
      expect(read('starters').match(/\/no-services\//g)).toHaveLength(2)
      expect(links()).toEqual(['rc2.d/K01some-peer'])
      execFileSync('apt-get', ['install', '-y', '--reinstall', 'peer'], { env })
      expect(links()).toEqual(['rc2.d/K01some-peer'])
    },
  )
})
