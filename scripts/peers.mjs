/**
 * The programs that the tests ask for a second opinion, resolvers, checkers and clients that others wrote, and those that
 * make their networks. They come from the packages of Debian and conda-forge, by name.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { CACHE } from './cache.mjs'
import { installPackages } from './debian/install-packages.mjs'
import { unpackPackages } from './debian/unpack-packages.mjs'

/** What `npm test` needs: program -> the Debian package that has it. */
export const PEERS = {
  curl: 'curl',
  dig: 'bind9-dnsutils',
  git: 'git',
  ip: 'iproute2',
  mmdblookup: 'mmdb-bin',
  nft: 'nftables',
  openssl: 'openssl',
  'redis-server': 'redis-server',
}

/** Which programs the tests of a package use; the other packages use none. test/test-suites.test.ts compares it with the tests. */
export const PEERS_OF_PACKAGES = {
  agent: ['ip', 'openssl', 'redis-server'],
  changes: ['redis-server'],
  cli: ['git', 'openssl', 'redis-server'],
  config: ['openssl'],
  core: ['promtool'],
  geo: ['mmdblookup'],
  importers: ['curl', 'openssl'],
  kubernetes: ['openssl'],
  monitoring: ['openssl', 'redis-server'],
  provisioning: ['git'],
  server: ['openssl', 'redis-server'],
  store: ['openssl', 'redis-server'],
  system: ['openssl'],
}

/**
 * The peers that these tests of modules need. A file outside the packages may use all of PEERS.
 * @param {readonly string[]} files Paths in the workspace.
 * @returns {Record<string, string>}
 */
export function peersOf(files) {
  const programs = files.flatMap((file) => {
    const [top, name] = file.split('/')
    return top === 'packages' ? (PEERS_OF_PACKAGES[name] ?? []) : Object.keys(PEERS)
  })
  return Object.fromEntries(
    Object.entries({ ...PEERS, ...HEAVY_PEERS }).filter(([program]) => programs.includes(program)),
  )
}

/** What `npm run test:peers` needs beyond PEERS. */
export const HEAVY_PEERS = {
  apache2: 'apache2-bin',
  bird: 'bird2',
  busybox: 'busybox',
  caddy: 'caddy',
  // The plugin brings certbot with it.
  certbot: 'python3-certbot-dns-rfc2136',
  chromium: 'chromium',
  dnsdist: 'dnsdist',
  dnsviz: 'dnsviz',
  ethtool: 'ethtool',
  exim4: 'exim4-daemon-light',
  fish: 'fish',
  // The soak compiles C. Unlike the package gcc, this one depends on the headers of libc.
  'g++': 'g++',
  gdnsd: 'gdnsd',
  haproxy: 'haproxy',
  jq: 'jq',
  knotd: 'knot',
  knsupdate: 'knot-dnsutils',
  'ldns-read-zone': 'ldnsutils',
  lego: 'lego',
  logrotate: 'logrotate',
  mariadb: 'mariadb-client-core',
  mariadbd: 'mariadb-server-core',
  named: 'bind9',
  'named-checkzone': 'bind9-utils',
  nginx: 'nginx-light',
  nsd: 'nsd',
  patroni: 'patroni',
  pebble: 'pebble',
  pg_createcluster: 'postgresql',
  pgbouncer: 'pgbouncer',
  'prometheus-alertmanager': 'prometheus-alertmanager',
  promtool: 'prometheus',
  sshd: 'openssh-server',
  sudo: 'sudo',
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

/**
 * Installs the missing ones of these peers. Without root, or off Debian, says what is missing and ends with 1.
 * @param {Record<string, string>} peers
 */
export function installPeers(peers) {
  const packages = missingPackages(peers)
  if (packages.length > 0 && process.getuid?.() === 0 && onPath('apt-get')) installPackages(packages)
  demandPeers(peers)
}

/**
 * Unpacks the missing ones of these peers into the cache, and puts them on the PATH of this process. If that fails, says what is
 * missing and ends with 1.
 * @param {Record<string, string>} peers
 * @param {Record<string, string>} [optional] These may stay missing.
 */
export function unpackPeers(peers, optional = {}) {
  const folder = join(CACHE, 'programs')
  process.env['PATH'] += `:${folder}/bin`
  const packages = missingPackages({ ...peers, ...optional })
  if (packages.length > 0 && onPath('apt-get')) {
    console.error(`Unpacking ${packages.join(', ')} into ${folder}`)
    try {
      unpackPackages(packages, folder)
    } catch (error) {
      console.error(`Cannot unpack them: ${error.message}`)
    }
  }
  demandPeers(peers)
}

/** @param {Record<string, string>} peers */
function demandPeers(peers) {
  const missing = missingPeers(peers)
  if (missing.length === 0) return
  const command = `apt-get install -y --no-install-recommends ${missingPackages(peers).join(' ')}`
  console.error(`The tests need ${missing.join(', ')} on the PATH. On Debian, as root: ${command}`)
  process.exit(1)
}

/** @param {Record<string, string>} peers */
function missingPackages(peers) {
  return [...new Set(missingPeers(peers).map((program) => peers[program]))]
}

function missingPeers(peers) {
  return Object.keys(peers).filter((program) => !onPath(program))
}

function onPath(program) {
  return `${process.env.PATH}:/usr/sbin:/sbin`.split(':').some((folder) => existsSync(join(folder, program)))
}
