/**
 * What a token allows: `read` changes nothing, `push` only reports results of one check, `acme` only sets the records that get
 * certificates, `register` only lists endpoints, `alert` only drains for Alertmanager, `operate` does all of this but for
 * `acme`, and makes overrides, and `administer` may do everything. With a team, a role counts only for that team's files, services and names.
 */
export const ROLES = ['read', 'push', 'acme', 'register', 'alert', 'operate', 'administer'] as const
/** One of the `ROLES`. */
export type Role = (typeof ROLES)[number]
