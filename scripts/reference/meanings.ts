import type { AnyKind } from '../../packages/api/src/problems.ts'

/**
 * What each kind means, for the manual's tables of notes and of what every receiver gets. The texts are not in KINDS, because the dashboard
 * loads that.
 */
export const MEANINGS: Readonly<Partial<Record<AnyKind, string>>> = {
  answers_failing: 'Most answers for some clients are empty, or have only addresses that fail their probes.',
  requests_failing: 'The error rate of a service stays high for some clients.',
  pool_unreliable:
    'A pool fails a steady share of its probes, but its clients stay. Or pools keep overloading each other.',
  lapsed_endpoints_answered: 'Some clients have only endpoints whose lease has expired.',
  dropped_endpoints_answered:
    'A source has dropped the last healthy endpoints of some clients, and half of the grace period is over.',
  endpoints_unconfirmed: 'No server or agent can check the endpoints of a site.',
  cut_off: 'The server that sends the message fails its connectivity test.',
  zone_unresolvable: 'The delegation of a zone is gone, or its chain of trust is broken.',
  name_servers_unreachable: 'Most vantages can reach none of the name servers of a zone.',
  unreliable: 'A pool or an endpoint fails a steady share of its probes, or did so lately.',
  endpoint_unreliable: 'An endpoint fails a steady share of its probes, and has left the answers.',
  deploy_abandoned: 'A deploy has failed or was killed, and its drain is still in force.',
  clients_shared: 'An overloaded pool has passed a part of its clients to other pools.',
  failing_addresses: 'Some answers have addresses that fail their probes.',
  credential_expires: 'A certificate or token of windrose is overdue for renewal.',
  path_broken: 'One vantage no longer reaches an address that is up.',
  path_unreliable:
    'Probes of an endpoint keep failing from half of the vantages, such as one of two, and from no other.',
  unreached_addresses: 'Most outside vantages have never reached an address that is in the answers.',
  receivers_differ: 'Another server has a receiver that this one lacks, or the reverse.',
  tokens_differ: 'A token works on only some of the servers.',
  file_overruled: 'A server has restarted with a changed file, which an applied revision overrules.',
  team_unprotected: 'A team was overruled, so further changes of the platform may break its services.',
  site_removed: 'A team still has a pool at a site that the platform has removed.',
  endpoint_stays_down: 'An endpoint that has served is down, while its pool still serves.',
  geo_database_old: 'A geo database is more than a year old.',
  site_down:
    'A service has no healthy endpoints at a site, or too few, or its unreliable pool there has left the answers.',
  isolated:
    'A server sees sites fail while it hears fewer than half of the vantages. It sends this in place of site_down.',
}
