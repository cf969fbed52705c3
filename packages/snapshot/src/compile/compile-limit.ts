/**
 * How long one compilation may take. The limit is long: on a machine under attack its thread gets little processor time, and the
 * reload may be what helps. The command derives its waits from it, without loading the compiler.
 */
export const COMPILE_LIMIT_MS = 180_000
