import { getDefaultAutoSelectFamilyAttemptTimeout, setDefaultAutoSelectFamilyAttemptTimeout } from 'node:net'

/**
 * How long a connection tries one address of a name before it takes the next, in milliseconds. That is enough for the other side of
 * the earth, also if the first packet is lost and sent again after a second. The time limit of a connection must be well above it.
 */
export const ADDRESS_ATTEMPT_MS: number = 1500

/**
 * Gives each address of a name enough time to connect. Call it before you connect to a name. Node gives up each address but the last after
 * 250 ms, so a machine without IPv6 would never reach a distant host that has both families. It sets the default of the calling thread,
 * because `fetch` has no such option.
 */
export function allowDistantHosts(): void {
  setDefaultAutoSelectFamilyAttemptTimeout(Math.max(ADDRESS_ATTEMPT_MS, getDefaultAutoSelectFamilyAttemptTimeout()))
}

/** Why a connection has failed. If all addresses of a name fail, the error has no message, but an error for each address. */
export function describeConnectionError(error: Error): string {
  const { message, code, name, errors = [] } = error as NodeJS.ErrnoException & { readonly errors?: readonly Error[] }
  return message || errors.map(describeConnectionError).join(', ') || code || name
}
