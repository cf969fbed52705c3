import { formatName } from '@windrose/dns'
import type { Table } from '@windrose/fleet'
import { createSignatures, piecesOf, type Signing, type Snapshot } from '@windrose/nameserver'
import { FEW, type Service } from '@windrose/steering'
import { maxOf } from '@windrose/system'
import { openZones, rrsetCount } from '@windrose/zone'
import { aliasesByPool } from './alias/alias-names.ts'
import type { Compiled } from './compile/compiled.ts'

const NO_ALIASES: Snapshot['aliases'] = new Map()

/**
 * Builds the snapshot for the answering threads. Sending it is cheap: everything that grows with zones, clients or endpoints is
 * in shared memory, except the services.
 */
export function buildSnapshot(
  compiled: Omit<Compiled, 'warnings' | 'contents' | 'kept' | 'copies'> & Partial<Pick<Compiled, 'copies'>>,
  table: Table,
  aliases: Snapshot['aliases'] = NO_ALIASES,
  signing?: Signing,
): Snapshot {
  const { configuration, zones, bodies, copies = [], geography } = compiled
  return {
    revision: configuration.revision,
    zones,
    bodies,
    services: configuration.services,
    maps: geography.maps,
    health: table.health,
    epochs: table.epochs,
    aliases: aliasesByPool(configuration, zones, aliases),
    shares: table.shares,
    settings: configuration.server.settings,
    copies,
    ...listAwaited(configuration),
    ...(signing === undefined ? {} : { signing }),
  }
}

function listAwaited({ zones, transfers }: Compiled['configuration']): Pick<Snapshot, 'awaited'> {
  const awaited = transfers.filter(({ apex }) => !zones.some((zone) => zone.apex === formatName(apex)))
  return awaited.length === 0 ? {} : { awaited: awaited.map(({ apex }) => apex) }
}

/**
 * The signing keys of a new snapshot, with the existing signatures: after a reload, only changed records must be signed.
 * Undefined if no zone is signed.
 */
export function continueSigning(
  { keys, zones, configuration }: Pick<Compiled, 'keys' | 'zones' | 'configuration'>,
  before: Signing | undefined,
): Signing | undefined {
  if (keys === undefined) return undefined
  const { signers } = keys
  const steered = configuration.zones.reduce((sum, zone) => sum + zone.steered, 0)
  const rrsets = [...openZones(zones)].reduce((sum, image) => sum + rrsetCount(image), 0)
  const pieces = signers.map(
    (signer) => signer?.zoneKeys.reduce((sum, key) => sum + piecesOf(key.signatureOctets), 0) ?? 0,
  )
  const sets = steered * SETS_PER_NAME + countLargeSets(configuration.services)
  const table = createSignatures((rrsets + sets) * maxOf(pieces), before?.table)
  return signers === before?.signers && table === before.table ? before : { signers, table }
}

/** Estimated number of address sets that a steered name is answered with at any time, about one per site. */
const SETS_PER_NAME = 3

/** A large pool has about one set for each endpoint. Rounded up, so that a source that grows seldom makes a new table. */
function countLargeSets(services: readonly Service[]): number {
  const counts = services.map(({ pools }) => pools.reduce((sum, { endpoints }) => sum + endpoints.length, 0))
  const endpoints = counts.reduce((sum, count) => sum + (count > FEW ? count : 0), 0)
  return endpoints === 0 ? 0 : 2 ** Math.ceil(Math.log2(endpoints)) * SIGNATURES_PER_ENDPOINT
}

/** For several names, and for the lengths to which an answer is cut. */
const SIGNATURES_PER_ENDPOINT = 16
