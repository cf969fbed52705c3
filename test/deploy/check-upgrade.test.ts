/** The real dpkg and the package's own scripts, on folders that stand for /etc, /usr and dpkg's database. Only as root. */
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { ROOT } from '../source-files.ts'
import { WINDROSE } from '../support/processes.ts'

const folder = mkdtempSync(join(tmpdir(), 'windrose-upgrade-'))
afterAll(() => rmSync(folder, { recursive: true }))

function write(path, text) {
  mkdirSync(dirname(join(folder, path)), { recursive: true })
  writeFileSync(join(folder, path), text, { mode: 0o755 })
}

function pack(version, files) {
  write(
    `${version}/DEBIAN/control`,
    `Package: windrose\nVersion: ${version}\nArchitecture: all\nMaintainer: a\nDescription: a\n`,
  )
  for (const [path, text] of Object.entries(files)) write(`${version}/${path}`, text)
  execFileSync('dpkg-deb', ['--root-owner-group', '--build', join(folder, version)])
}

/** What is written below /etc and /usr goes to a layer of its own, which no other process sees. */
function onMachine(script) {
  const layers = ['etc', 'usr'].map(
    (top) => `mkdir -p upper/${top} work/${top}
    mount -t overlay overlay -o lowerdir=/${top},upperdir=$PWD/upper/${top},workdir=$PWD/work/${top} /${top}`,
  )
  const whole = `set -e; mount -t tmpfs tmpfs /run; mkdir -p layers; mount -t tmpfs tmpfs layers; cd layers; ${layers.join('\n')}
    cd ..; mount -t tmpfs tmpfs /var/lib/dpkg; mount -t tmpfs tmpfs /var/log; set +e; export PATH=$PWD/bin:/usr/sbin:/sbin:$PATH; ${script}`
  return spawnSync('unshare', ['--mount', 'sh', '-c', `exec 2>&1; ${whole}`], { cwd: folder, encoding: 'utf8' }).stdout
}

const asRoot = process.getuid() === 0 ? test : test.skip

asRoot(
  'dpkg keeps the installed version if the new one could not start, and upgrades once the file is corrected',
  () => {
    const script = (name) => readFileSync(join(ROOT, 'deploy/debian', name), 'utf8')
    pack('1', { 'DEBIAN/postrm': '#!/bin/sh\nset -e\n', 'usr/bin/windrose': '#!/bin/sh\necho the old program\n' })
    for (const version of ['2', '3']) {
      pack(version, {
        'DEBIAN/preinst': script('preinst'),
        'DEBIAN/postrm': script('postrm'),
        'usr/share/windrose/check-upgrade': script('check-upgrade'),
        'usr/bin/windrose': `#!/bin/sh\nexec ${process.execPath} ${WINDROSE} "$@"\n`,
      })
    }
    write('bin/systemctl', '#!/bin/sh\n[ ! -e /run/stopped ]\n')
    const said = onMachine(`
    configure() { mkdir -p /etc/windrose; echo "geo: { $1: [] }" > /etc/windrose/windrose.yaml; }
    install() { dpkg --install $1.deb; echo "exit $?, $(dpkg-query --show --showformat='\${Status} \${Version}' windrose)"; }
    install 1; configure overrides; install 2; /usr/bin/windrose
    configure networks; install 2
    configure overrides; install 3
    touch /run/stopped; install 3`)
    const versions = [...said.matchAll(/^exit (\d), install ok installed (\d)/gm)].map(
      ([, code, version]) => `${code}:${version}`,
    )
    expect(versions).toEqual(['0:1', '1:1', '0:2', '1:2', '0:3'])
    expect(said).toMatch(/windrose\.yaml:1:8: geo: unknown key "overrides".*windrose is not upgraded.*the old program/s)
  },
)
