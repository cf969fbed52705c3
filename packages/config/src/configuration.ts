import type { LearntMap, MapRule, MapSpec, NamedPlace } from '@windrose/geo'
import type { Check, CheckRule, LoadField, ProbeTarget } from '@windrose/health'
import type { Prefix, SocketAddress } from '@windrose/ip'
import type { ResponseSettings as NameServerSettings } from '@windrose/nameserver'
import type { Endpoint, Service } from '@windrose/steering'
import type { Role } from '@windrose/system'
import type { KeptSettings } from './compare/keep-settings.ts'
import type { Guarantee } from './guarantees/guarantee.ts'
import type { Team } from './ownership/team.ts'
import type { Grant } from './process/control-tokens.ts'
import type { HealthConfiguration } from './process/health-configuration.ts'
import type { LogLevel } from './schema/settings.ts'
import type { DeclaredSource } from './services/compile-sources.ts'
import type { Template } from './values/template.ts'
import type { TransferredZone } from './zones/compile-transfer.ts'
import type { UpdateRule } from './zones/compile-updates.ts'

/** windrose.yaml and all files that it names, checked and compiled: what `serve` runs on. Immutable. */
export interface Configuration {
  /** The path of the file, as given to readConfiguration. */
  readonly file: string
  /** The first 12 hexadecimal digits of a SHA-256 over all settings that the servers of a fleet share. */
  readonly revision: string
  /**
   * The same hash without comments and empty lines. It is equal for files and for the revision that was made of them. Very large files have
   * none.
   */
  readonly bareRevision?: string | undefined
  /** A hash of each machine setting of the file, by its key. */
  readonly machineDigests?: Readonly<Record<string, string>>
  /** The same without keys and maps of the machine. Only the own files of a server that takes revisions have it. */
  readonly textRevision?: string | undefined
  /** What it was made of, for `compareSettings`. */
  readonly settings: KeptSettings
  /** Absolute paths of all files that were read: the configuration, master files and their includes, files of networks. */
  readonly files: readonly string[]
  readonly listen: readonly SocketAddress[]
  /** The listeners for the PROXY protocol, if there are any. */
  readonly proxyProtocol?: ProxyProtocol
  /** In file order; steering and client maps refer to sites by index. */
  readonly sites: readonly Site[]
  readonly checks: readonly Check[]
  /** The names of the checks whose `vantages` come from `check_defaults`. See `checkForAddress`. */
  readonly inheritingVantages?: readonly string[]
  readonly services: readonly Service[]
  /** The indexes of the services that no name is steered to. They have clients only as part of another service. */
  readonly unsteered: readonly number[]
  /** By the index of a service: the first name that is steered to it. */
  readonly steeredNames: readonly (string | undefined)[]
  /**
   * The names of `cname` and `alias` endpoints that lead to a steered name, each with the name of its service. Undefined where that
   * is not known yet, because the zone has no copy.
   */
  readonly steeredTargets: ReadonlyMap<string, string | undefined>
  /** The names of such endpoints that are in a served zone, and do not exist there. */
  readonly missingTargets: ReadonlySet<string>
  /** The endpoints, by their rows in the health table. */
  readonly endpoints: readonly ConfiguredEndpoint[]
  /** What an endpoint of a source gets, by the index of its service. */
  readonly joinRules: readonly JoinRule[]
  /** `graceMs`: how long healthy endpoints stay after their source has dropped most of its list. */
  readonly sources: { readonly graceMs: number }
  /** The files and SRV names of pools, by the keys of their lists. */
  readonly declaredSources: ReadonlyMap<string, DeclaredSource>
  readonly templates: readonly Template[]
  /** The host names that have a copy of a template's service. These services are the last ones, in this order. */
  readonly hosts: readonly string[]
  /** Each target once, however many endpoints use it. */
  readonly probeTargets: readonly ProbeTarget[]
  readonly zones: readonly ZoneSummary[]
  readonly steerFiles: readonly SteerFile[]
  /** Zones that are transferred from primaries. Zones without a copy yet are not in `zones`. */
  readonly transfers: readonly TransferredZone[]
  /** The keys that may send DNS UPDATE, of all zones. */
  readonly updates: readonly UpdateRule[]
  /** The guarantees, if there are any. */
  readonly guarantees?: readonly Guarantee[]
  /** The teams; left out without the section `teams`. */
  readonly teams?: readonly Team[]
  /** If teams have files: the two hashes as the platform's files alone have them. */
  readonly platformHashes?: Pick<Configuration, 'revision' | 'bareRevision'>
  readonly geo: GeoConfiguration
  readonly control: ControlConfiguration
  readonly notify: readonly NotifyTarget[]
  /** The entries of `notify` with `format: heartbeat`. Left out if there are none. */
  readonly heartbeats?: readonly ReceiverUrl[]
  readonly server: ServerConfiguration
  /** The absolute path of the state directory. */
  readonly stateDir: string
  readonly health: HealthConfiguration
  readonly log: { readonly level: LogLevel }
  /** Whether `windrose apply` may replace the fleet settings of the file. */
  readonly takesRevisions: boolean
}

/** Listeners beside those of `listen`, on which proxies name their clients. */
export interface ProxyProtocol {
  readonly listen: readonly SocketAddress[]
  /** The networks of the proxies. */
  readonly from: readonly Prefix[]
}

/** A data centre. */
export interface Site {
  readonly name: string
  /** For people: `Frankfurt` where the name is `fra`. */
  readonly title?: string
  /** Degrees, north positive; left out when the site gives neither `at` nor a known country. */
  readonly latitude?: number
  /** Degrees, east positive. */
  readonly longitude?: number
  /** The airport that gave the site its coordinates, by its name. */
  readonly airport?: NamedPlace
  /** ISO 3166-1 alpha-2. */
  readonly country?: string
  readonly capacity?: SiteCapacity
  readonly riskGroups: readonly string[]
  /** A network of typical clients: aliases are resolved for them. */
  readonly clientSubnet?: Prefix
}

/** How much a site can take. */
export interface SiteCapacity {
  /** The load at which it is full: answers per second, or in the unit of `reported`. */
  readonly value: number
  /** The share of `value` up to which the site is filled. */
  readonly maxUtilization: number
  /** The unit of `value`: `queries` without a load report. */
  readonly unit: string
  /** How its load is reported; left out: the server counts answers. */
  readonly reported?: LoadReporting
}

/** How a site's load is reported by its endpoints. */
export interface LoadReporting {
  readonly check: string
  readonly field: LoadField
  /** How the site's load is computed from the loads of its endpoints. */
  readonly combine: 'sum' | 'mean' | 'max'
  /** Milliseconds from one probe to the next. */
  readonly intervalMs: number
  /** The probe targets that report the load. */
  readonly targets: readonly { readonly id: string; readonly family: ProbeTarget['family'] }[]
}

/** An endpoint with all that the configuration says about it: its services, its site and its checks. */
export interface ConfiguredEndpoint {
  readonly endpoint: Endpoint
  /** Index of its service. */
  readonly service: number
  /** Indexes of the services whose answers depend on it: its own service, and the services that contain this one. */
  readonly servedBy: readonly number[]
  /** The services of `servedBy` that use it only when everything else is down. */
  readonly lastResortOf?: readonly number[]
  /** Whether its pool stays drained after a failure until an operator ends that. */
  readonly manualFailback?: true
  /** Index of its site. */
  readonly site: number
  /** The IP address that its checks connect to, if it is not the endpoint's own. */
  readonly checkAddress?: string
  /** Ids of the targets that are probed for it, each once; empty if it has no checks. */
  readonly targets: readonly string[]
  /** Only of an endpoint of a source: these targets. They come and go with it, so they are not among `probeTargets`. */
  readonly probes?: readonly ProbeTarget[]
  /** A source has added it while this server ran, so `health.ramp` warms it up. */
  readonly isNew?: true
  /** Its source has never reported it as ready. */
  readonly isStarting?: true
  /** What these checks must report for the endpoint to be up. */
  readonly rule: CheckRule
}

/** What an endpoint gets that a source adds to a service. The leaves of `rule` have no targets yet. */
export interface JoinRule
  extends Pick<ConfiguredEndpoint, 'service' | 'servedBy' | 'lastResortOf' | 'manualFailback' | 'rule'> {
  /** By site: the endpoint's `group`. */
  readonly groups: readonly (number | undefined)[]
  /** For the copy of a template: the host name that its HTTP checks ask for. */
  readonly host?: string
  /** If it has an HTTP check without a host: its name, some names that are steered to it, and whether another service has that check too. */
  readonly implied?: { readonly service: string; readonly names: readonly string[]; readonly isShared: boolean }
}

/** The section `geo`, compiled. */
export interface GeoConfiguration {
  /** Absolute paths of MMDB files; the first one that has an address decides. */
  readonly databases: readonly string[]
  /** Where `windrose geo update` puts a newer database; left out if the included one is not in use. */
  readonly updated?: string
  readonly learnt?: LearntFile
  /** How distances are measured where a service does not set it. */
  readonly isAlongCables?: boolean
  /** The networks of `geo.networks`; a client class refers to them by index. */
  readonly rules: readonly MapRule[]
  /** One for each distinct set of sites, biases and areas; a service's `clientMap` is an index here. */
  readonly mapSpecs: readonly MapSpec[]
}

/** The section `control`, compiled. */
export interface ControlConfiguration {
  /** The addresses of the control API; one at least. */
  readonly listen: readonly SocketAddress[]
  /** For addresses that other machines can reach. Absolute paths. */
  readonly tls?: { readonly certFile: string; readonly keyFile: string }
  /** An extra address for metrics, open to everybody. */
  readonly metrics?: SocketAddress
  /** URL of the dashboard, for links in messages. */
  readonly url?: string
  /** Absolute path of the file with tokens and their roles. */
  readonly tokensFile?: string
  /** Networks that may read without signing in. */
  readonly readers: readonly Prefix[]
  readonly proxy?: SignInProxy
}

/** Proxies that sign users in, and name them and their groups in headers. The names of the headers are in lower case. */
export interface SignInProxy {
  readonly addresses: readonly Prefix[]
  readonly header: string
  /** For a user that neither `groups` nor `users` match. */
  readonly role: Role | 'none'
  readonly groupsHeader?: string
  /** The name of each grant is that of a group. */
  readonly groups?: readonly Grant[]
  readonly users?: readonly Grant[]
}

/** Where messages about incidents are sent. */
export type NotifyTarget = NotifyAddress & {
  /** Patterns with `*`. The receiver then gets only the incidents of these services. */
  readonly services?: readonly string[]
  /** The receiver gets only the incidents of this team's services. With `services`, a service must fit both. */
  readonly team?: string
  /** With `ticket`, it also gets the problems that are not paged. */
  readonly problems?: 'off' | 'ticket'
  /** The severity of a failure that leaves all clients a healthy address. Default: `page`. */
  readonly failovers?: 'page' | 'ticket'
  /** `page_after`. With 0, a page neither waits nor stands for several sites. */
  readonly pageAfterMs?: number
}

/** A file that is read for each notification: its absolute path, and its text when the configuration was read. */
export interface ReceiverFile {
  readonly file: string
  readonly text: string | undefined
}

/** How a receiver is reached over HTTP or SMTP. */
export interface ReceiverUrl {
  /** Left out if the file `urlFile` (absolute path) has the URL. */
  readonly url?: string
  readonly urlFile?: string
  /** What that file had when the configuration was read. A notification must get out even if the disk hangs. */
  readonly loadedUrl?: string | undefined
  /** The only authorities that may have signed the receiver's certificate. */
  readonly ca?: ReceiverFile
  /** The password of `user`, or else a bearer token. */
  readonly auth?: { readonly user: string | undefined; readonly secret: ReceiverFile }
  /** By name in lower case. */
  readonly headers?: Readonly<Record<string, string | ReceiverFile>>
}

type NotifyAddress =
  | (ReceiverUrl & {
      readonly kind: 'url'
      readonly format: 'json' | 'slack' | 'alertmanager' | 'pagerduty' | 'teams' | 'email'
      /** The addresses of the format `email`, whose `url` is that of a mail server. */
      readonly envelope?: { readonly from: string; readonly to: string }
      /** The routing key of PagerDuty. */
      readonly routingKey?: ReceiverFile
      /** Added to every alert of the format `alertmanager`. */
      readonly labels?: Readonly<Record<string, string>>
    })
  | { readonly kind: 'command'; readonly command: string }

/** The section `server`, compiled. */
export interface ServerConfiguration {
  readonly udpThreads: number
  /** Names of the interfaces for AF_XDP. */
  readonly xdp: readonly string[]
  readonly tcp: { readonly maxConnections: number; readonly idleTimeoutMs: number }
  /** How long the server still answers after the signal to stop. */
  readonly stopDelayMs: number
  /** Absolute path of the query log; one query out of `oneIn` is logged. */
  readonly queryLog?: { readonly file: string; readonly oneIn: number }
  /** `ADDRESS:PORT` of the resolvers for aliases and probes; empty: the machine's own. */
  readonly resolvers: readonly string[]
  /** How often the delegation of each zone is checked; undefined: never. */
  readonly checkDelegationMs: number | undefined
  /** The same for the DS records alone. */
  readonly checkDsMs: number | undefined
  /** Whether the vantages query the name servers of the zones. */
  readonly checksNameServers: boolean
  /** The checks that run although no key asks for them. The machine may lack their paths, so they report only what has once worked. */
  readonly impliedChecks: { readonly delegation: boolean; readonly nameServers: boolean }
  /** The settings of the name server package. */
  readonly settings: NameServerSettings
}

/** A served zone. Its records are in its image. */
export interface ZoneSummary {
  /** `gslb.example.com.` */
  readonly apex: string
  /** Records of the master file. */
  readonly records: number
  /** Number of steered names. */
  readonly steered: number
  /** Whether it is to be signed. */
  readonly hasDnssec?: true
  /** Whether it has names under `acme`. */
  readonly hasAcme?: true
  readonly leftOut?: readonly LeftOutHost[]
}

/** The `steer_file` of a zone. Both are named as the configuration writes them. */
export interface SteerFile {
  readonly zone: string
  readonly name: string
  readonly isEmpty: boolean
}

/** A host name that a template allows and a source lists, but that is not steered. */
export interface LeftOutHost {
  readonly host: string
  readonly problem: string
}

/** The file of `geo.learnt`, and its map if it has one yet. */
export interface LearntFile {
  /** Absolute. */
  readonly file: string
  readonly map?: LearntMap
}
