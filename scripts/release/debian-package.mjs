/** The Debian package of one processor: the npm package's program with Node.js, units, man pages and completion. */
import { execFileSync } from 'node:child_process'
import { cp, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { ROOT, run } from '../run.mjs'
import { manPage } from './man-page.mjs'

const DEPLOY = join(ROOT, 'deploy')

/** Where the package has the example configuration. postinst copies it to /etc/windrose. */
export const EXAMPLE = 'usr/share/windrose/example'

/** Debian's names of processors, by Node's. */
export const ARCHITECTURES = { x64: 'amd64', arm64: 'arm64' }

/** The Node.js inside, a long-term release, with the checksums of its npm packages. */
export const NODE = {
  version: '26.15.1',
  x64: 'sha512-82fwYN3CqtVzekJVN9X42nvUc15qwR7kfgT0+njmxH/edUbwyqicOE+8pZ0CMxFqb1lZRi6kUjpoN7JQ5fkmLQ==',
  arm64: 'sha512-NK7EaNKQmgpHGI3bk48eZsXdgLUlg5Bj3kFw0xZqdDcNnZqlIZzcmUeR9NmMTIanFSIpVzrcTi9zOzfdFoyxFQ==',
}

/**
 * Lays out the files in `folder` and packs them as OUT/windrose_VERSION_ARCHITECTURE.deb.
 *
 * `program` is the folder of the npm package, `node` that of Node.js for this processor.
 */
export async function writeDebianPackage(folder, out, { version, date, processor, program, node }) {
  await rm(folder, { recursive: true, force: true })
  const place = async (path, text, mode = 0o644) => {
    await mkdir(join(folder, path, '..'), { recursive: true })
    await writeFile(join(folder, path), text, { mode })
  }
  // A folder for each version: a running process never loads the code of another one.
  const home = `usr/lib/windrose/${version}`
  for (const part of ['bin', 'dist', 'demo', 'package.json']) {
    await cp(join(program, part), join(folder, home, part), { recursive: true })
  }
  const native = join(folder, home, 'dist/bundle/native')
  for (const other of Object.keys(ARCHITECTURES)) {
    for (const libc of ['glibc', 'musl']) {
      if (other !== processor || libc === 'musl') await rm(join(native, `koffi-${other}-${libc}.node`))
    }
  }
  await cp(join(node, 'bin/node'), join(folder, home, 'node'))
  const starter = await readFile(join(program, 'bin/windrose.js'), 'utf8')
  await place(`${home}/bin/windrose.js`, starter.replace('/usr/bin/env node', `/${home}/node`), 0o755)
  await mkdir(join(folder, 'usr/bin'))
  await symlink(`../lib/windrose/${version}/bin/windrose.js`, join(folder, 'usr/bin/windrose'))

  await cp(join(DEPLOY, 'systemd'), join(folder, 'usr/lib/systemd/system'), { recursive: true })
  await cp(join(DEPLOY, 'drop-ins'), join(folder, 'usr/share/windrose'), { recursive: true })
  const file = (name) => readFile(join(DEPLOY, 'debian', name), 'utf8')
  await mkdir(join(folder, 'etc/windrose'), { recursive: true })
  for (const name of ['windrose.yaml', 'gslb.example.zone']) await place(`${EXAMPLE}/${name}`, await file(name))
  await place('usr/share/windrose/check-upgrade', await file('check-upgrade'), 0o755)
  // Of two files with the same setting, the one with the later name wins.
  await place('usr/lib/sysctl.d/00-windrose.conf', await file('windrose.sysctl'))
  await place('etc/logrotate.d/windrose', await file('windrose.logrotate'))
  for (const name of ['windrose-agent', 'windrose-geo'])
    await place(`etc/default/${name}`, await file(`${name}.default`))

  for (const [shell, path] of Object.entries(COMPLETIONS)) {
    await place(path, execFileSync(process.execPath, [join(program, 'bin/windrose.js'), 'completion', shell]))
  }
  for (const { documents, ...page } of PAGES) {
    const markdown = (await Promise.all(documents.map((name) => readFile(join(ROOT, `docs/${name}.md`), 'utf8')))).join(
      '\n',
    )
    const text = manPage(markdown, { ...page, version, date })
    await place(`usr/share/man/man${page.section}/${page.name}.${page.section}.gz`, gzipSync(text, { level: 9 }))
  }
  const documents = 'usr/share/doc/windrose'
  for (const part of [
    'docs',
    'examples',
    'deploy',
    'README.md',
    'SECURITY.md',
    'NOTICE',
    'geo-data',
    'windrose.schema.json',
  ]) {
    await cp(join(program, part), join(folder, documents, part), { recursive: true })
  }
  await place(`${documents}/changelog.gz`, gzipSync(await readFile(join(program, 'CHANGELOG.md')), { level: 9 }))
  const licences = [join(program, 'LICENSE'), join(program, 'LICENSES.txt'), join(node, 'LICENSE')]
  const texts = await Promise.all(licences.map((licence) => readFile(licence, 'utf8')))
  await place(`${documents}/copyright`, texts.join(`\n${'='.repeat(80)}\n\n`))

  await writeControl(folder, { version, architecture: ARCHITECTURES[processor], place, file })
  // As in the npm package.
  run('chmod', ['-R', 'u=rwX,go=rX', folder])
  const name = `windrose_${version}_${ARCHITECTURES[processor]}.deb`
  await rm(join(out, name), { force: true })
  // One thread: how many there are would show in the octets.
  const compression = ['-Zzstd', '-z10', '--threads-max=1']
  run('dpkg-deb', ['--root-owner-group', ...compression, '--build', folder, join(out, name)])
  return name
}

async function writeControl(folder, { version, architecture, place, file }) {
  const size = execFileSync('du', ['-sk', '--apparent-size', folder]).toString().split('\t')[0]
  const control = (await file('control'))
    .replace('VERSION', version)
    .replace('ARCHITECTURE', architecture)
    .replace('SIZE', size)
  await place('DEBIAN/control', control)
  await place('DEBIAN/conffiles', await file('conffiles'))
  for (const script of ['preinst', 'postinst', 'prerm', 'postrm'])
    await place(`DEBIAN/${script}`, await file(script), 0o755)
}

/** Where Debian's shells look. */
const COMPLETIONS = {
  bash: 'usr/share/bash-completion/completions/windrose',
  zsh: 'usr/share/zsh/vendor-completions/_windrose',
  fish: 'usr/share/fish/vendor_completions.d/windrose.fish',
}

const PAGES = [
  {
    name: 'windrose',
    section: 1,
    documents: ['cli'],
    summary: 'authoritative DNS server that balances load between data centres',
  },
  {
    name: 'windrose.yaml',
    section: 5,
    documents: ['configuration', 'services', 'zones', 'sources', 'server'],
    summary: 'configuration of the windrose name server',
  },
  {
    name: 'windrose-configuration-keys',
    section: 5,
    documents: ['configuration-keys'],
    summary: 'every key in the configuration of the windrose name server',
  },
  {
    name: 'windrose-checks',
    section: 5,
    documents: ['checks'],
    summary: 'checks in the configuration of the windrose name server',
  },
]
