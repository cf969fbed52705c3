// @ts-check

/**
 * The programs that the tests in test/peers need, beyond those of `npm test`: program -> the Debian package that has it.
 * @type {Readonly<Record<string, string>>}
 */
export const HEAVY_PEERS = {
  // The plugin brings certbot with it.
  certbot: 'python3-certbot-dns-rfc2136',
  fish: 'fish',
  git: 'git',
  lego: 'lego',
  mariadb: 'mariadb-client-core',
  mariadbd: 'mariadb-server-core',
  nginx: 'nginx-light',
  pebble: 'pebble',
  pg_createcluster: 'postgresql',
  pgbouncer: 'pgbouncer',
  'prometheus-alertmanager': 'prometheus-alertmanager',
  zsh: 'zsh',
}

/**
 * The programs that come from conda-forge: program -> its package. Unless all are on the PATH, micromamba installs them
 * into node_modules/.cache.
 * @type {Readonly<Record<string, string>>}
 */
export const CONDA_PEERS = {
  etcd: 'etcd',
  helm: 'kubernetes-helm',
  'kube-apiserver': 'kubernetes-server',
  kubectl: 'kubernetes-client',
}

/**
 * The commits that tests in test/peers pass to `buildRelease`. They are built before the tests start.
 * @type {readonly string[]}
 */
export const EARLIER_RELEASES = ['b7b9a8c8', '3ca5e60c']
