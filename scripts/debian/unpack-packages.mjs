// @ts-check
import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'

/**
 * Unpacks Debian packages, and the dependencies that the machine lacks, below a folder. Their programs can then be run from
 * FOLDER/bin. This needs no root, runs no script of a package, and writes nowhere else. Throws if apt fails.
 * @param {readonly string[]} packages
 * @param {string} folder
 */
export function unpackPackages(packages, folder) {
  mkdirSync(join(folder, 'bin'), { recursive: true })
  // Other clones may unpack at the same time, or be running the programs of an earlier call.
  const tree = mkdtempSync(join(folder, 'tree-'))
  const apt = join(tree, 'apt')
  try {
    for (const archive of download(packages, apt)) execFileSync('dpkg-deb', ['--extract', archive, tree])
  } catch (error) {
    rmSync(tree, { recursive: true })
    throw error
  }
  rmSync(apt, { recursive: true })
  writeLaunchers(tree, join(folder, 'bin'))
}

/**
 * Downloads packages with their missing dependencies. Uses the machine's sources and keys, but fetches the lists of packages again: the
 * machine's may be empty or out of date.
 * @param {readonly string[]} packages
 * @param {string} work
 * @returns {string[]} The paths of the archives.
 */
function download(packages, work) {
  for (const name of ['lists', 'archives']) mkdirSync(join(work, name, 'partial'), { recursive: true })
  const settings = join(work, 'apt.conf')
  // The hooks of an update would write to the machine's own caches. The user `_apt` cannot enter root's home.
  writeFileSync(
    settings,
    `Dir::State::Lists "${work}/lists";
    Dir::Cache "${work}";
    Dir::Cache::Archives "archives";
    Dir::Cache::pkgcache "pkgcache.bin";
    Dir::Log "${work}";
    Debug::NoLocking "true";
    Acquire::Languages "none";
    APT::Sandbox::User "root";
    #clear APT::Update;
    `,
  )
  const install = ['install', '--download-only', '--reinstall', '--no-install-recommends', ...packages]
  for (const args of [['update'], install]) {
    execFileSync('apt-get', ['-qq', '--config-file', settings, ...args], { stdio: ['ignore', 'ignore', 'inherit'] })
  }
  return pathsIn(work, ['archives']).filter((path) => path.endsWith('.deb'))
}

/**
 * Writes a script for each program, so that no other program loads the unpacked libraries.
 * @param {string} tree
 * @param {string} bin
 */
function writeLaunchers(tree, bin) {
  const libraries = pathsIn(tree, ['lib', 'usr/lib']).filter((path) => /-linux-\w+$/.test(path))
  const draft = join(tree, 'launcher')
  // `openssl req` fails without its configuration, which is part of the same package.
  const openssl = join(tree, 'etc/ssl/openssl.cnf')
  const settings = existsSync(openssl) ? `OPENSSL_CONF=${quoted(openssl)} ` : ''
  // A link to an absolute path leads out of the tree, and usually to nothing.
  for (const program of pathsIn(tree, ['sbin', 'usr/sbin', 'bin', 'usr/bin']).filter(existsSync)) {
    const command = `${settings}LD_LIBRARY_PATH=${quoted(libraries.join(':'))} exec ${quoted(program)} "$@"`
    writeFileSync(draft, `#!/bin/sh\n${command}\n`, { mode: 0o755 })
    renameSync(draft, join(bin, basename(program)))
  }
}

/**
 * @param {string} root
 * @param {readonly string[]} folders Those that do not exist are skipped.
 */
function pathsIn(root, folders) {
  const existing = folders.map((folder) => join(root, folder)).filter(existsSync)
  return existing.flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
}

/** @param {string} word */
function quoted(word) {
  return `'${word.replaceAll("'", "'\\''")}'`
}
