// @ts-check

/**
 * The programs that the tests in test/peers need, beyond those of `npm test`: program -> the Debian package that has it.
 * @type {Readonly<Record<string, string>>}
 */
export const HEAVY_PEERS = {
  git: 'git',
}
