/** Keys that only have another name, by their path. */
export const RENAMED_KEYS: Readonly<Record<string, string>> = {
  'geo.overrides': 'networks',
  'sites.*.capacity.target': 'max_utilization',
}

/** Keys of checks that held a path, and the keys that name a file in `local_dir` instead. */
export const FILE_KEYS: Readonly<Record<string, string>> = {
  'checks.*.auth.password_file': 'password',
  'checks.*.auth.token_file': 'token',
  'checks.*.password_file': 'password',
  'checks.*.tls.ca_file': 'ca',
  'checks.*.tls.cert_file': 'cert',
  'checks.*.tls.key_file': 'key',
}

const HOLD_DOWN = 'an endpoint is answered again after "rise" good probes: raise that, or use "failback: manual"'

/** Keys without a counterpart, and what applies instead. */
export const IGNORED_KEYS: Readonly<Record<string, string>> = {
  'sites.*.capacity.low': 'clients return when the site has room for them below "max_utilization"',
  'services.*.policy.**.failover.hold_down': HOLD_DOWN,
  'health.hold_down': HOLD_DOWN,
  'health.quorum': 'every vantage has one vote, and a tie counts as down',
  'health.max_eject': 'failures count at once; a server or agent that is cut off does not vote (see "health.control")',
  'health.damping': 'an endpoint that fails twice within 20 minutes counts as flapping, for 15 s up to 10 minutes',
}

/** The former values of a service's `capacity`. All mean `on` now. */
export const CAPACITY_MODES: readonly unknown[] = ['spill', 'balance', 'shed', 'shed_uncapped']

/** Keys of `health` that made servers refuse unsigned reports. Ignoring them would let any writer of a store vote. */
export const SIGNING_KEYS: readonly string[] = ['require_signed', 'trusted_keys']

/** How to turn on signed entries. */
export const SIGNING_STEPS: string =
  'run "windrose keys fleet VANTAGE/NAME... --agent VANTAGE/NAME --dir DIR" with all servers and agents; ' +
  'set "health.keys" and "health.signing_key" on each server; start agents with --keys and --signing-key'
