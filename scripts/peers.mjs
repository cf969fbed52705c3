/**
 * The programs that the tests ask for a second opinion, resolvers, checkers and clients that others wrote, and those that
 * make their networks. They come from the packages of Debian and conda-forge, by name.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { run } from './run.mjs'

/** What `npm test` needs: program -> the Debian package that has it. */
export const PEERS = {
  chromium: 'chromium',
  curl: 'curl',
  dig: 'bind9-dnsutils',
  git: 'git',
  ip: 'iproute2',
  jq: 'jq',
  knsupdate: 'knot-dnsutils',
  mmdblookup: 'mmdb-bin',
  nft: 'nftables',
  openssl: 'openssl',
  promtool: 'prometheus',
  'redis-server': 'redis-server',
}

/** Which of PEERS the quick tests of a package use; the other packages use none. test/test-suites.test.ts compares it with the tests. */
export const PEERS_OF_PACKAGES = {
  agent: ['ip', 'openssl', 'redis-server'],
  cli: ['git', 'openssl', 'redis-server'],
  compat: ['promtool'],
  config: ['openssl'],
  geo: ['mmdblookup'],
  importers: ['curl', 'openssl'],
  server: ['openssl', 'promtool', 'redis-server'],
  store: ['openssl', 'redis-server'],
}

/**
 * The part of PEERS that quick tests need. A file outside the packages may use all.
 * @param {readonly string[]} files Paths in the workspace.
 * @returns {Record<string, string>}
 */
export function peersOf(files) {
  const programs = files.flatMap((file) => {
    const [top, name] = file.split('/')
    return top === 'packages' ? (PEERS_OF_PACKAGES[name] ?? []) : Object.keys(PEERS)
  })
  return Object.fromEntries(Object.entries(PEERS).filter(([program]) => programs.includes(program)))
}

/** What `npm run test:peers` needs beyond PEERS. */
export const HEAVY_PEERS = {
  apache2: 'apache2-bin',
  bird: 'bird2',
  busybox: 'busybox',
  // The plugin brings certbot with it.
  certbot: 'python3-certbot-dns-rfc2136',
  dnsdist: 'dnsdist',
  dnsviz: 'dnsviz',
  ethtool: 'ethtool',
  fish: 'fish',
  gdnsd: 'gdnsd',
  haproxy: 'haproxy',
  knotd: 'knot',
  'ldns-read-zone': 'ldnsutils',
  lego: 'lego',
  mariadb: 'mariadb-client-core',
  mariadbd: 'mariadb-server-core',
  named: 'bind9',
  'named-checkzone': 'bind9-utils',
  nginx: 'nginx-light',
  nsd: 'nsd',
  pebble: 'pebble',
  pg_createcluster: 'postgresql',
  pgbouncer: 'pgbouncer',
  'prometheus-alertmanager': 'prometheus-alertmanager',
  unbound: 'unbound',
  zsh: 'zsh',
}

/**
 * What the slow tests need from conda-forge: program -> its packages. Unless all are on the PATH, micromamba installs them into
 * node_modules/.cache.
 */
export const CONDA_PEERS = {
  etcd: 'etcd',
  helm: 'kubernetes-helm',
  'kube-apiserver': 'kubernetes-server',
  kubectl: 'kubernetes-client',
  tofu: ['opentofu', 'terraform-provider-dns'],
}

/** The commits that slow tests pass to `buildRelease`. They are built before the tests start. */
export const EARLIER_RELEASES = ['b7b9a8c8', '3ca5e60c', 'bcc11872']

/** Makes sure that these peers are there. Without root, or off Debian, says what is missing and ends with 1. */
export function installPeers(peers) {
  const missing = missingPeers(peers)
  if (missing.length === 0) return
  const packages = [...new Set(missing.map((program) => peers[program]))]
  const command = `apt-get install -y --no-install-recommends ${packages.join(' ')}`
  if (!canInstall()) {
    console.error(`The tests need ${missing.join(', ')}. On Debian, as root: ${command}`)
    process.exit(1)
  }
  withoutStartingServices(() => {
    run('apt-get', ['update', '-q'])
    run('apt-get', ['install', '-y', '-q', '--no-install-recommends', ...packages], {
      DEBIAN_FRONTEND: 'noninteractive',
    })
  })
  const still = missingPeers(peers)
  if (still.length > 0) {
    console.error(`${still.join(', ')} still missing after: ${command}`)
    process.exit(1)
  }
}

/** @returns {boolean} */
export function canInstall() {
  return process.getuid?.() === 0 && onPath('apt-get')
}

function missingPeers(peers) {
  return Object.keys(peers).filter((program) => !onPath(program))
}

function onPath(program) {
  const path = `${process.env.PATH}:/usr/sbin:/sbin`
  return spawnSync('sh', ['-c', `command -v ${program}`], { env: { ...process.env, PATH: path } }).status === 0
}

/** The tests start the peers themselves, on ports of their own: no package shall start one as a service. */
function withoutStartingServices(install) {
  const policy = '/usr/sbin/policy-rc.d'
  const ours = !existsSync(policy)
  if (!ours) {
    install()
    return
  }
  writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  // A failed command ends the process, so the policy goes with the process, not with this call.
  process.on('exit', () => rmSync(policy, { force: true }))
  install()
}
