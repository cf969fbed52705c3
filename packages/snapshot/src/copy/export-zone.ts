import { copyRecords } from '@windrose/answering'
import {
  type Configuration,
  type ConfiguredZone,
  type ReadConfiguration,
  type RevisionFiles,
  readConfiguration,
} from '@windrose/config'
import { formatName, formatRr, type Name } from '@windrose/dns'
import type { Sign } from '@windrose/nameserver'
import type { Machine } from '@windrose/system'
import type { Problem } from '@windrose/text'
import type { AddedEndpoint } from '../added-endpoint.ts'
import { mergeEndpoints } from '../merge-endpoints.ts'
import { ConfigurationRefused } from '../start-refused.ts'
import { copyZone, findLostNames } from './copy-zones.ts'
import { type LeavingZone, leavingZone } from './leaving-zone.ts'
import { runTimeRecordsWith } from './run-time-records.ts'
import { readSerials } from './zone-serials.ts'

/**
 * The lines of a master file with the zone as secondaries get it, with signatures if the zone is signed. Throws
 * ConfigurationRefused, or an error that lists the zones if there is none with this name. `warn` is called with steered names
 * that the copy lacks. `readAdded` gives the endpoints of sources that are saved in a state directory, and `readRevision` the
 * applied revision there.
 */
export async function* exportZone(
  { clock, disk }: Machine,
  file: string,
  name: string,
  sign: Sign,
  warn: (problems: readonly Problem[]) => void,
  readAdded: (stateDir: string) => readonly AddedEndpoint[] = () => [],
  readRevision: (stateDir: string) => RevisionFiles | undefined = () => undefined,
): AsyncGenerator<string, undefined> {
  const { configuration, zone, added } = await readZone(file, name, readAdded, readRevision)
  const { services, stateDir } = configuration
  if (zone.hasDnssec && zone.signing === undefined) {
    const remedy = 'run this on a server, or add --to for a provider that takes the zone over'
    throw new Error(`only the servers have the keys that sign ${name}: ${remedy}`)
  }
  const lost = findLostNames(zone, services)
  if (lost.length > 0) warn(lost)
  const now = Math.floor(clock.wallMs() / 1000)
  const runTime = runTimeRecordsWith(configuration, added)
  const copy = copyZone(zone, services, readSerials(disk, stateDir, now), now, undefined, runTime)
  for (const rrset of copyRecords(copy, sign, now)) {
    yield rrset.map((record) => `${formatRr(record)}\n`).join('')
  }
  return undefined
}

/** The zone for a provider with these name servers. Throws as `exportZone` does, but needs no keys. */
export async function exportLeavingZone(
  file: string,
  name: string,
  nameServers: readonly Name[],
  readAdded: (stateDir: string) => readonly AddedEndpoint[],
  readRevision: (stateDir: string) => RevisionFiles | undefined,
): Promise<LeavingZone & { readonly zone: ConfiguredZone }> {
  const { configuration, zone, added } = await readZone(file, name, readAdded, readRevision)
  const { records, notes } = leavingZone(
    zone,
    mergeEndpoints(configuration, added, new Map()).configuration,
    nameServers,
  )
  const unseen = configuration.settings.isFleetFile ? [ONLY_FILES] : []
  return { zone, records, notes: [...notes, ...unseen] }
}

const ONLY_FILES =
  'names and addresses from the API, sources or teams are not in these files: if you have any, run this on a server'

async function readZone(
  file: string,
  name: string,
  readAdded: (stateDir: string) => readonly AddedEndpoint[],
  readRevision: (stateDir: string) => RevisionFiles | undefined,
): Promise<{ configuration: Configuration; zone: ConfiguredZone; added: readonly AddedEndpoint[] }> {
  const wanted = name.toLowerCase().replace(/\.?$/, '.')
  const alone = await readServed(file, wanted, readAdded, readRevision)
  const { configuration, zones, problems, added } = standsAlone(alone)
    ? alone
    : await readServed(file, undefined, readAdded, readRevision)
  if (configuration === undefined) throw new ConfigurationRefused(problems)
  const zone = zones.find(({ apex }) => formatName(apex).toLowerCase() === wanted)
  if (zone !== undefined) return { configuration, zone, added }
  if (configuration.transfers.some(({ apex }) => formatName(apex).toLowerCase() === wanted))
    throw new Error(
      `the records of ${wanted} come from a primary, and are not in ${file}: run this on a server that has transferred them`,
    )
  const known = zones.map(({ apex }) => formatName(apex)).join(', ')
  throw new Error(`no zone ${wanted} in ${file}: expected one of ${known}`)
}

type Served = ReadConfiguration & { readonly added: readonly AddedEndpoint[] }

async function readServed(
  file: string,
  onlyZone: string | undefined,
  readAdded: (stateDir: string) => readonly AddedEndpoint[],
  readRevision: (stateDir: string) => RevisionFiles | undefined,
): Promise<Served> {
  const own = await readConfiguration(file, { toleratesMistakes: true, allowsFleetFile: true, onlyZone })
  const revision = own.configuration?.takesRevisions ? readRevision(own.configuration.stateDir) : undefined
  const first = revision === undefined ? own : await readConfiguration(file, { revision, onlyZone })
  const added = first.configuration === undefined ? [] : readAdded(first.configuration.stateDir)
  const hasHosts = added.length > 0 && first.configuration!.templates.length > 0 && onlyZone === undefined
  const options = {
    contents: first.contents,
    toleratesMistakes: true,
    allowsFleetFile: true,
    hosts: added.map(({ service }) => service),
  }
  return { ...(hasHosts ? await readConfiguration(file, options) : first), added }
}

/** Other zones decide on address hints, on the room for the hosts of templates, and on what an overruled team loses. */
function standsAlone({ configuration, zones: [zone], added }: Served): boolean {
  if (configuration === undefined || zone === undefined || zone.hinted.length > 0) return false
  const { templates, teams = [] } = configuration
  return (added.length === 0 || templates.length === 0) && !teams.some(({ isOverruled }) => isOverruled)
}
