/** How urgent a message is: a `page` wakes somebody, and a `ticket` waits for working hours. */
export type Severity = 'page' | 'ticket'

/** How people hear of one kind of problem. Who hears of it depends on what each one is `about`. */
export interface KindRules {
  /** What to do about it. A page must fit a phone, so it is short. */
  readonly remedy?: string
  /** At the receivers under `notify`, and in the rules for Prometheus. With `none`, neither has it. */
  readonly severity: Severity | 'none'
  /** Which receivers get a message: all, only those with `problems: ticket`, or none. */
  readonly sentTo: 'all' | 'tickets' | 'none'
  /** For how long it must have lasted before a message is sent. */
  readonly delayMs: number
  /** One cause may take this long to show everywhere. So a message also names what would be due within this time. */
  readonly togetherMs?: number
  /** Whether each subject has notifications of its own. A kind that may have thousands of subjects has one for all. */
  readonly groupBy: 'kind' | 'subject'
  /** Whether a server may need minutes after its start to find it again. It does not call it over until then. */
  readonly isFoundLate: boolean
  /** Whether it is in the status of each team that uses the site, zone or server, although the platform repairs it. */
  readonly isShownToTeams?: boolean
}

const PAGE: KindRules = {
  severity: 'page',
  sentTo: 'all',
  delayMs: 0,
  groupBy: 'kind',
  isFoundLate: false,
}
/** A restart or a deploy is over within the delay, and is worth no ticket. */
const TICKET: KindRules = {
  severity: 'ticket',
  sentTo: 'tickets',
  delayMs: 60_000,
  groupBy: 'kind',
  isFoundLate: true,
}
const UNSENT: KindRules = { ...TICKET, severity: 'none', sentTo: 'none' }

/** All kinds of problem, each with what to do about it. A kind is also a log event, and a label of `windrose_problems`. */
export const PROBLEMS = {
  /** Receivers hear of it as `site_down` or `answers_failing`. */
  service_unhealthy: {
    ...PAGE,
    sentTo: 'none',
    remedy: 'Restore an endpoint. If only the check is wrong: windrose override set SERVICE up --for 1h --reason TEXT',
  },
  /** The alarm has waited already. Its notifications have a subject only if their sender hears no other server. */
  answers_failing: {
    ...PAGE,
    groupBy: 'subject',
    remedy: 'Restore the endpoints, or end the override that keeps clients on them: windrose override list',
  },
  requests_failing: {
    ...PAGE,
    groupBy: 'subject',
    remedy: 'Repair or drain the named endpoints, or end the override that keeps clients on them.',
  },
  /** If its clients have had an address before, `answers_failing` pages. */
  service_unresolved: {
    ...TICKET,
    remedy: 'Fix the resolver or the alias name, or add an endpoint to the service.',
  },
  service_drained: { ...TICKET, remedy: 'Undrain the site or add endpoints elsewhere before you shut it down.' },
  pool_too_small: { ...TICKET, remedy: 'Add or repair endpoints of the pool, or lower its min_healthy.' },
  /** Its clients often leave a moment later, when the scores of the other pools have arrived. */
  pool_unreliable: { ...PAGE, delayMs: 15_000, remedy: 'Look for packet loss, errors or overload at the site.' },
  /** The page of the outage stays open meanwhile. */
  awaits_failback: {
    ...TICKET,
    remedy: 'Check the pool, and run windrose failback. To leave its clients where they are, drain it.',
  },
  alias_failing: { ...TICKET, remedy: 'Fix the resolver or the alias name.' },
  lapsed_endpoints_answered: {
    ...PAGE,
    remedy: 'Let the machines renew their leases, or add endpoints. "windrose endpoint remove" takes one away at once.',
  },
  dropped_endpoints_answered: {
    ...PAGE,
    remedy: 'Let the source list healthy endpoints before the grace period ends.',
  },
  source_failing: { ...TICKET, remedy: 'Fix the source. Its last list of endpoints is still in use.' },
  outside_networks: { ...TICKET, remedy: 'Use addresses in the networks of the team, token or key, or ask for more.' },
  host_left_out: { ...TICKET, remedy: 'Remove the name from the zone, or from the source that lists it.' },
  endpoints_unconfirmed: {
    ...PAGE,
    groupBy: 'subject',
    isShownToTeams: true,
    remedy: 'Fix the check, or let a server or agent in another location reach the endpoints.',
  },
  prober_behind: {
    ...TICKET,
    remedy: 'Make its checks cheaper, or give it more of what it lacks. Until then it may find a dead site late.',
  },
  probes_limited: {
    ...TICKET,
    remedy: "Exempt the servers and agents from the origin's limit, or raise the interval of the check.",
  },
  checks_not_running: {
    ...TICKET,
    remedy: 'Fix the cause on that machine. Until then it does not vote on these targets.',
  },
  clock_wrong: { ...TICKET, remedy: 'Fix NTP on that machine. Scheduled drains depend on its clock.' },
  cut_off: {
    ...PAGE,
    severity: 'ticket',
    groupBy: 'subject',
    isShownToTeams: true,
    remedy: "Check this server's network. The other servers decide until it is back.",
  },
  stores_lost: {
    ...TICKET,
    groupBy: 'subject',
    remedy: 'DNS keeps answering. Restart Redis, or restore the network to it.',
  },
  fleet_not_heard: {
    ...TICKET,
    isShownToTeams: true,
    remedy: 'Let this server reach its stores, or repair what it names. Until then resolvers ask the other servers.',
  },
  store_refuses: { ...TICKET, groupBy: 'subject', remedy: 'Check the memory, disk and ACL of Redis.' },
  witness_lost: {
    ...TICKET,
    groupBy: 'subject',
    remedy: 'Restart it. If it is gone for good: windrose fleet remove NAME',
  },
  name_in_use: {
    ...TICKET,
    remedy: 'Give each server its own health.name, and each fleet its own health.namespace. Then restart.',
  },
  own_key_not_trusted: {
    ...TICKET,
    remedy:
      "List this server's key in the fleet.yaml of all servers. Replicas that share a key are listed as VANTAGE/*.",
  },
  servers_differ: {
    ...TICKET,
    remedy: 'Load the same configuration on all servers: windrose reload, or windrose apply.',
  },
  revision_not_served: { ...TICKET, remedy: 'Repair what that server names and reload it, or apply another revision.' },
  orphaned: {
    ...TICKET,
    remedy: 'Bring the name back, or set this again for the new name and remove the old override, list or token.',
  },
  revision_lost: {
    ...TICKET,
    remedy:
      'Merge its change and apply, or return to it: windrose rollback --to ID. To do without it: windrose config dismiss ID.',
  },
  team_overruled: { ...TICKET, remedy: "Correct the team's files, and apply them: windrose apply FILE --team TEAM." },
  revision_not_saved: { ...TICKET, remedy: 'Free disk space in the state directory, or repair its disk.' },
  /** If requests fail there, `pool_unreliable` or `requests_failing` pages. */
  site_full: {
    ...TICKET,
    isShownToTeams: true,
    remedy: 'Add capacity, or drain less important services.',
  },
  state_not_saved: { ...TICKET, remedy: 'Free disk space, or fix the permissions or the disk of the state directory.' },
  /** A restart ends it, so its message does not wait. */
  state_damaged: {
    ...TICKET,
    delayMs: 0,
    remedy: 'Check what the message names, and set again what is missing. Then check the disk.',
  },
  sources_not_saved: { ...TICKET, remedy: 'Free disk space in the state directory, or repair its disk.' },
  tokens_unusable: { ...TICKET, remedy: 'Fix the token file. The token in the state directory still works.' },
  receiver_unusable: {
    ...TICKET,
    remedy: 'Repair the receiver or its files, then test it on that server: windrose notify test',
  },
  heartbeat_failing: {
    ...TICKET,
    remedy: "Repair what the message names. Until then the dead man's switch gets no calls.",
  },
  migration_failed: { ...TICKET, remedy: 'Recreate the missing overrides, then restart this server.' },
  certificate_expires: {
    ...TICKET,
    remedy: 'Renew the certificate of these endpoints. Details: windrose status SERVICE',
  },
  key_ends: { ...TICKET, remedy: 'Create the next key: windrose keys dnssec rollover' },
  zone_not_refreshed: {
    ...TICKET,
    isShownToTeams: true,
    remedy: 'Check the primary and the network to it. The last copy is still served.',
  },
  primary_failing: {
    ...TICKET,
    remedy: 'Fix this primary, or remove it from the zone. The others keep the zone current.',
  },
  delegation: {
    ...TICKET,
    remedy: 'Fix the records in the parent zone, or the name server. Details: windrose check FILE --live ZONE',
  },
  zone_unresolvable: {
    ...PAGE,
    isFoundLate: true,
    isShownToTeams: true,
    remedy: 'Restore the NS or DS records in the parent zone. Details: windrose check FILE --live ZONE',
  },
  name_server_unreachable: {
    ...TICKET,
    groupBy: 'subject',
    remedy: 'Check that server, its address in the zone, and the firewalls for UDP port 53.',
  },
  name_servers_unreachable: {
    ...PAGE,
    isFoundLate: true,
    isShownToTeams: true,
    remedy: 'Check the firewalls and routes for UDP port 53. Details: windrose check FILE --live ZONE',
  },
  guarantee_broken: {
    ...TICKET,
    remedy: 'End the drain, restore the endpoints, or change the policy. Details: windrose check',
  },
  guarantee_unproven: {
    ...TICKET,
    remedy: 'It may hold or not. Narrow the guarantee, or add a fence. Details: windrose check',
  },
  address_missing: {
    ...TICKET,
    remedy: 'Give the machine that address, or correct the configuration and restart the server.',
  },
  xdp_unused: {
    ...TICKET,
    remedy: 'Queries are left to the sockets, or their answers may be lost. Do what the message says.',
  },
  /** A bug in windrose. The problem is listed until the next restart. */
  unexpected_error: { ...TICKET, remedy: 'Report the error from the log, and restart this server.' },
  /** Problems of agents. */
  nothing_to_probe: {
    ...TICKET,
    sentTo: 'none',
    remedy: "Compare the agent's --namespace and --store with those of the servers.",
  },
} satisfies Record<string, KindRules & { readonly remedy: string }>

/** The notes: problems of low severity. A working installation may have these on purpose, so they change no exit code. */
const NOTES = {
  unreliable: UNSENT,
  endpoint_unreliable: { ...TICKET, remedy: 'Repair or remove the machine. Details: windrose status SERVICE' },
  /** The drain has waited for its renewal already. */
  deploy_abandoned: {
    ...TICKET,
    delayMs: 0,
    groupBy: 'subject',
    remedy: 'Check the target first. It gets no clients until the drain ends.',
  },
  clients_shared: UNSENT,
  failing_addresses: UNSENT,
  credential_expires: { ...TICKET, remedy: 'Renew the certificate, or replace the token and revoke the old one.' },
  path_broken: {
    ...TICKET,
    delayMs: 900_000,
    togetherMs: 600_000,
    remedy: 'Check the routes and firewalls from that vantage. To move the users meanwhile, drain the pool.',
  },
  /** It has taken a number of failed probes to find. */
  path_unreliable: {
    ...TICKET,
    delayMs: 15_000,
    remedy: 'Measure the packet loss from a third place, and drain the site that has it.',
  },
  unreached_addresses: UNSENT,
  receivers_differ: UNSENT,
  tokens_differ: { ...TICKET, remedy: 'Give all servers the token, or revoke it.' },
  file_overruled: { ...TICKET, remedy: 'Choose one way to deploy: files on the servers, or windrose apply.' },
  team_unprotected: UNSENT,
  site_removed: UNSENT,
  endpoint_stays_down: {
    ...TICKET,
    delayMs: 3_600_000,
    togetherMs: 600_000,
    remedy: 'Repair or remove the endpoint, or correct its check. Details: windrose status SERVICE --down',
  },
  geo_database_old: UNSENT,
} satisfies Record<string, KindRules>

/** The problems of incidents. `status` shows the incidents in their place. */
const INCIDENTS = {
  site_down: { ...PAGE, groupBy: 'subject', remedy: 'Repair the site. Details: windrose status' },
  /** The other sites fail one after the other, and one page should name them all. */
  isolated: {
    ...PAGE,
    groupBy: 'subject',
    delayMs: 10_000,
    togetherMs: 10_000,
    remedy: 'Check the network of this vantage, then the sites.',
  },
} satisfies Record<string, KindRules>

/** The name of a kind of problem. */
export type ProblemKind = keyof typeof PROBLEMS
/** The name of a kind of note. */
export type NoteKind = keyof typeof NOTES
/** The name of any kind of problem, including the notes and those of incidents. */
export type AnyKind = ProblemKind | NoteKind | keyof typeof INCIDENTS

/**
 * The rules of every kind. It is the one table that `status`, a team's view, tickets and pages read. A test holds the Prometheus rules to
 * it.
 */
export const KINDS: Readonly<Record<AnyKind, KindRules>> = { ...PROBLEMS, ...NOTES, ...INCIDENTS }

/** The names of all kinds of problem. */
export const PROBLEM_KINDS = Object.keys(PROBLEMS) as readonly ProblemKind[]
/** The names of all kinds of note. */
export const NOTE_KINDS = Object.keys(NOTES) as readonly NoteKind[]

/** Whether this release knows a kind. A later one may have more. */
export function isKind(name: string): name is AnyKind {
  return Object.hasOwn(KINDS, name)
}

/** What to do about a kind of problem; undefined for a kind of a later release. */
export function problemRemedy(kind: string): string | undefined {
  return PROBLEMS[kind as ProblemKind]?.remedy
}

/** Names the sections of the troubleshooting guide for these kinds of problem, cause or page. A message alone does not show its kind. */
export function seeRemedies(kinds: readonly string[]): string {
  return `see ${[...new Set(kinds)].join(', ')} in docs/how-to/troubleshooting.md`
}
