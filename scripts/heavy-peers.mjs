// @ts-check

/**
 * The programs that the tests in test/peers need, beyond those of `npm test`: program -> the Debian package that has it.
 * @type {Readonly<Record<string, string>>}
 */
export const HEAVY_PEERS = {
  git: 'git',
  mariadb: 'mariadb-client-core',
  mariadbd: 'mariadb-server-core',
  nginx: 'nginx-light',
  pg_createcluster: 'postgresql',
  pgbouncer: 'pgbouncer',
  'prometheus-alertmanager': 'prometheus-alertmanager',
}
