/* Where the folder of `init --servers` has its files. */

/** The fleet settings, which `apply` takes. */
export const FLEET_FOLDER = 'gslb'
/** The token of the first administrator. */
export const TOKEN_FILE = 'operator/admin.token'
/** In the folder of `init`, and in that of a machine that was added or removed. */
export const STEPS_FILE = 'NEXT-STEPS.txt'

/** Paths in a machine's folder, which are also those below /etc. */
export const OWN_FILE = 'windrose/windrose.yaml'
export const KEY_FILE = 'windrose/fleet.yaml'
export const CA_FILE = 'windrose/ca.crt'
/** Where a machine has the folder `windrose` of its folder. */
export const INSTALLED = '/etc/windrose'
/** Beside windrose.yaml. */
export const RECEIVER_FILE = 'notify.url'
