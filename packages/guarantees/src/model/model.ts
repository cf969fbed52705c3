import { allSteps } from '@windrose/steering'
import {
  assumeChecks,
  assumeLoad,
  assumePlaces,
  assumeSources,
  doubtChecks,
  doubtNames,
  doubtReturns,
  doubtRoles,
  doubtSources,
  doubtSpill,
  doubtVantages,
  hasRefusedArea,
  restsOnNames,
} from './conditions.ts'
import type { ModelRow } from './row.ts'

const ENDPOINT = 'services.*.pools.*'

/**
 * What proofs make of every key of windrose.yaml and of all state at run time. A test fails for anything that is in no row, so a
 * new feature cannot count as harmless by being unknown here. The keys of `endpoints` are those of a plain pool, and the keys of an
 * endpoint's `checks` are those of a service's.
 */
export const MODEL: readonly ModelRow[] = [
  {
    treatment: 'modelled',
    keys: {
      '': 'include sites services zones guarantees geo health',
      guarantees: 'clients service served_by within lost survives load',
      'services.*': 'policy distinct_by panic below_panic pools',
      'services.*.policy': 'geo geo.areas geo.fence failover failover.tiers failover.trickle',
      'services.*.policy.geo.areas.*': 'sites fence policy',
      [ENDPOINT]: 'address weight standby service endpoints all_while_any_up',
      'zones.*': 'steer steer_file',
    },
    state: { snapshot: 'services health', health: 'cells endpoints', cell: 'state' },
    assumes: ({ guarantee: { lost, claim }, restsOnOrder, tree }) => [
      claim.kind === 'survives' && tree.some(hasRefusedArea) && 'clients in an area with "nodata" need no address',
      lost !== undefined && (restsOnOrder || claim.kind === 'survives') && 'a site is either down as a whole or up',
    ],
  },
  {
    // An endpoint that is up beats every one that is not, whatever their past.
    treatment: 'modelled',
    keys: { 'services.*': 'on_all_down' },
    state: { cell: 'isDisputed isStale isSilent failsWith isOutranked isUnreached isFlapping isRejoined isSharing' },
  },
  {
    // A server proves again with the overrides in force, and counts each in full.
    treatment: 'modelled',
    state: {
      override: 'target action percent author startsAt expiresAt',
      health: 'drainedFrom',
      cell: 'drain isForced',
    },
  },
  {
    // Each client's view is one of the states that are tried.
    treatment: 'modelled',
    keys: { health: 'views vantages vantages.*.at vantages.*.areas' },
    state: { health: 'vantages' },
  },
  {
    treatment: 'modelled',
    keys: {
      geo: 'databases areas distance preferred_sites',
      'sites.*': 'at country',
      'services.*': 'ecs policy.nearest policy.nearest.distance policy.nearest.bias policy.nearest.tolerance',
      server: 'ecs',
    },
    state: { snapshot: 'maps settings' },
    assumes: assumePlaces,
  },
  {
    treatment: 'modelled',
    keys: { geo: 'learnt networks', 'geo.networks': 'prefix sites vantage until' },
    assumes: ({ configuration: { geo }, restsOnOrder, isFile }) => [
      isFile && restsOnOrder && geo.learnt !== undefined && 'the map of geo.learnt stays as it is',
      isFile &&
        restsOnOrder &&
        geo.rules.some(({ until }) => until !== undefined) &&
        'no entry of geo.networks expires',
    ],
  },
  {
    treatment: 'not proven',
    keys: {
      'sites.*': 'capacity capacity.value capacity.max_utilization capacity.unit capacity.source',
      'sites.*.capacity.source': 'check header json metric labels combine',
      'services.*': 'capacity missing_family',
    },
    state: { snapshot: 'shares' },
    doubt: doubtSpill,
    assumes: assumeLoad,
  },
  {
    treatment: 'not proven',
    keys: {
      [ENDPOINT]: 'sources min_healthy',
      [`${ENDPOINT}.sources.*`]: 'file labels srv resolver',
      'zones.*': 'templates updates updates.site updates.names updates.networks updates.templates',
    },
    doubt: doubtSources,
    assumes: assumeSources,
  },
  {
    treatment: 'not proven',
    keys: {
      '': 'checks',
      'checks.*': 'without_data',
      'services.*': 'checks',
      'services.*.checks': 'check critical observe all any at_least of',
      [ENDPOINT]: 'checks check_address',
    },
    doubt: doubtChecks,
    assumes: assumeChecks,
  },
  { treatment: 'not proven', keys: { 'checks.*': 'vantages', check_defaults: 'vantages' }, doubt: doubtVantages },
  {
    treatment: 'not proven',
    keys: { 'checks.*': 'passive_when passive_when.status passive_when.body passive_when.body_matches' },
    state: { cell: 'isSteppingDown' },
    doubt: doubtRoles,
  },
  {
    treatment: 'not proven',
    keys: { 'services.*.policy': 'latency latency.tolerance latency.tolerance_percent' },
    state: { health: 'roundTrips' },
    doubt: ({ tree, restsOnOrder, spills }) =>
      restsOnOrder &&
      !spills &&
      tree.some(({ steps }) => allSteps(steps).some(({ kind }) => kind === 'latency')) &&
      'it holds while round trips follow distance, but a latency step measures them',
  },
  {
    // Modelled, but for the room: a site that is in the answers of others has load that no share takes away.
    treatment: 'not proven',
    keys: { 'services.*': 'answers min_answers' },
    doubt: ({ dependants }) =>
      dependants.some(({ mixesSites }) => mixesSites) &&
      'clients get healthy addresses, but an answer may have those of several sites, so the load of each is unknown; set "answers: 1"',
  },
  {
    treatment: 'not proven',
    keys: { health: 'ramp' },
    state: { cell: 'limit' },
    doubt: (proof) => proof.configuration.health.rampMs > 0 && doubtReturns(proof, 'health.ramp'),
  },
  {
    treatment: 'not proven',
    keys: { 'services.*.policy.failover': 'failback' },
    state: { health: 'failsOverAtOnce', cell: 'isFailoverPending' },
    doubt: (proof) =>
      proof.tree.some(({ index }) => proof.configuration.joinRules[index]?.manualFailback) &&
      doubtReturns(proof, '"failback: manual"'),
  },
  {
    treatment: 'not proven',
    keys: { [ENDPOINT]: 'cname alias', 'sites.*': 'client_subnet', 'zones.*': 'records' },
    state: { snapshot: 'aliases zones' },
    doubt: doubtNames,
    voids: restsOnNames,
    assumes: ({ endpoints }) => [
      endpoints.some(({ kind }) => kind === 'name') && 'each cname and alias leads to the site of its pool',
    ],
  },
  {
    // Not on the answers of windrose. A secondary that stands by is in no NS record, so this is no reason for a warning.
    treatment: 'no effect',
    keys: { 'zones.*': 'secondaries' },
    state: { snapshot: 'copies' },
    assumes: ({ guarantee }) =>
      guarantee.copiedZones.map(
        (apex) => `no resolver asks a secondary of ${apex}, whose copy gives every client the addresses of all sites`,
      ),
  },
  {
    // How a check finds that an endpoint is down, and how soon.
    treatment: 'no effect',
    keys: {
      'checks.*':
        'type port version path host method headers body auth redirects expect tls send send_hex expect_text expect_hex ' +
        'expect_matches proxy_protocol transport qname qtype recursion_desired service user password must_not_exist ' +
        'database command env ttl interval timeout jitter rise fall down_after keep_connection tolerant initial_delay fast_interval ' +
        'when_unreliable quick_samples max_concurrent max_rate source_address degraded_when degraded_when.slower_than degraded_when.status',
      check_defaults:
        'inherit interval timeout jitter rise fall down_after fast_interval keep_connection when_unreliable',
      'checks.*.auth': 'user password token',
      'checks.*.expect':
        'status body body_matches body_limit headers headers.*.matches headers.*.present rcodes answers',
      'checks.*.tls': 'verify server_name ca cert key min_version max_version min_days_left',
      health: 'stores namespace vantage name control keys signing_key local_dir',
      'health.stores':
        'url username password_file ca_file cert_file key_file server_name sentinel_username sentinel_password_file',
      '': 'check_defaults sources sources.grace',
    },
  },
  {
    // TTLs, other records, and whether a server answers at all.
    treatment: 'no effect',
    keys: {
      'services.*': 'ttl ttl.max ttl.min linger',
      'zones.*': 'acme dnssec dnssec.keys records.primaries records.tsig updates.tsig updates.acme',
      'zones.*.secondaries': 'tsig allow notify',
      '': 'listen server revisions state_dir teams',
      'teams.*': 'names networks checks',
      server:
        'udp_threads xdp tcp tcp.max_connections tcp.idle_timeout stop_delay edns_payload chaos chaos.version chaos.id nsid ' +
        'rate_limit rate_limit.mode rate_limit.octets rate_limit.exempt cookie_secrets resolvers ' +
        'proxy_protocol proxy_protocol.listen proxy_protocol.from',
    },
    state: {
      snapshot: 'revision bodies epochs challenges updated awaited expired keyless unheard signing',
      health: 'changesAt seenAt',
      cell: 'stability',
    },
  },
  {
    // For people.
    treatment: 'no effect',
    keys: {
      '': 'control notify log log.level geo.networks.comment',
      'sites.*': 'title',
      control: 'listen cert_file key_file metrics url tokens readers proxy proxy.addresses proxy.header proxy.role',
      'control.proxy': 'groups_header groups users',
      'control.proxy.groups.*': 'role team',
      'control.proxy.users.*': 'role team',
      notify:
        'url url_file ca_file routing_key_file services team command format from to labels problems failovers page_after auth headers',
      'notify.auth': 'user password_file token_file',
      'notify.headers.*': 'file',
      server: 'query_log query_log.file query_log.one_in check_delegation check_ds check_name_servers',
    },
    state: { override: 'id deploy drill outage alerts reason createdAt made' },
  },
  {
    // Only for `distinct_by`: the sites of a group are lost one by one.
    treatment: 'modelled',
    keys: { 'sites.*': 'risk_groups' },
  },
]
