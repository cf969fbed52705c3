/**
 * The built-in service `whoami`: a name steered to it answers with the resolver's address and the client subnet as the server
 * sees them. No configured service can have this number or that of ACME_SERVICE.
 */
export const WHOAMI_SERVICE: number = 0x7fffffff

/** The service of `_acme-challenge` names. Their TXT records are set at run time (`challenges` of a snapshot). */
export const ACME_SERVICE: number = 0x7ffffffe
