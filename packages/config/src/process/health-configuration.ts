import type { StoreAccess } from '@windrose/system'

/** How this server takes part in the fleet, and how health steers clients. All defaults are filled in. */
export interface HealthConfiguration {
  /** Where health and overrides are shared; empty: this server works alone. File names are absolute. */
  readonly stores: readonly StoreAccess[]
  /** The name of the installation in the stores. */
  readonly namespace: string
  /** The place that this server votes for; undefined: its name. */
  readonly vantage: string | undefined
  /** Undefined: derived from the host name. */
  readonly name: string | undefined
  /** External DNS servers, `ADDRESS:PORT`, that show whether this server is cut off. Empty: it trusts its network. */
  readonly control: readonly string[]
  /** Absolute path of the fleet's public keys. If it is set, only signed entries count. */
  readonly keysFile?: string
  /** This server's private key; absolute. */
  readonly signingKeyFile?: string
  /** Absolute path of the folder with the secrets and commands that checks refer to. */
  readonly localDir?: string
  /** How long an endpoint that comes back takes to get all its clients again; 0: it gets them at once. */
  readonly rampMs: number
  /** In file order: the view of a client class is an index here plus 1. */
  readonly vantages: readonly Vantage[]
  /** Whether clients get the view of a vantage, and how it is chosen. */
  readonly views: 'off' | 'areas' | 'nearest'
}

/** A place that probes, and the clients that get its view. */
export interface Vantage {
  readonly name: string
  /** Degrees, north positive. */
  readonly latitude?: number
  /** Degrees, east positive. */
  readonly longitude?: number
  /** ISO 3166-1 alpha-2 codes and names of continents. An area belongs to one vantage only. */
  readonly areas: readonly string[]
}
