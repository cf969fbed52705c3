import { join } from 'node:path'
import { addItem, removeItem, yamlScalar } from '../edits/edit-yaml.ts'
import { editZone, hasServer } from '../edits/edit-zone.ts'
import { type FileEdits, parseSettings, type WrittenSettings } from '../edits/edits.ts'
import type { FleetMember } from '../member.ts'
import type { FolderMember } from '../read-folder.ts'
import { FLEET_FILE } from '../revision/pulled-header.ts'

/** A member that joins or leaves. */
export interface MemberMove {
  readonly member: FolderMember
  readonly isJoining: boolean
}

/** The zones that a server joins or leaves. */
export interface ChangedZones {
  /** The zones that the server joins or leaves. Each has a parent to tell. */
  readonly zones: readonly string[]
  /** Those of them whose files a person must change. */
  readonly zonesByHand: readonly string[]
  /** Those of them that already had a server with the name of the new one, and stay as they are. */
  readonly taken: readonly string[]
}

/** The fleet settings: the operator's files, or those of the revision in force. */
interface Settings {
  readonly files: Pick<FileEdits, 'change'>
  readonly dir: string
  /** The servers' host names are in this zone. */
  readonly zone: string
}

/** Works a move into the list of vantages and the zone files. Doing it twice changes nothing more. */
export function changeSettings(
  { files, dir, zone }: Settings,
  move: MemberMove,
  others: readonly FleetMember[],
): ChangedZones {
  const file = join(dir, FLEET_FILE)
  const { member, isJoining } = move
  let settings: WrittenSettings = {}
  files.change(file, (text) => {
    settings = parseSettings(file, text)
    return changeVantages(settings, text, move, others)
  })
  if (member.kind === 'agent') return { zones: [], zonesByHand: [], taken: [] }

  const host = `${member.name}.${zone}`
  const hosts = others.flatMap(({ kind, name }) => (kind === 'server' ? `${name}.${zone}` : []))
  const edited = new Set<string>()
  const byHand = new Set<string>()
  const taken = new Set<string>()
  const read = new Set<string>()
  for (const [path, group] of Map.groupBy(listZoneFiles(settings, dir), (zoneFile) => zoneFile.path)) {
    const apexes = group.map(({ apex }) => apex)
    const addTo = (set: Set<string>): void => {
      for (const apex of apexes) set.add(apex)
    }
    // Only the zone of the servers' names tells which records are their addresses.
    const origin = apexes.includes(zone) ? zone : apexes[0]!
    const edit = (text: string): string => {
      const model = hosts.find((candidate) => hasServer(origin, text, candidate))
      if (model !== undefined) addTo(read)
      if (isJoining && hasServer(origin, text, host)) {
        addTo(taken)
        return text
      }
      const change = { host, model: model ?? hosts[0] ?? host, addresses: isJoining ? member.addresses : undefined }
      const after = editZone(origin, text, change, apexes.length > 1)
      if (after !== text) addTo(after === undefined ? byHand : edited)
      return after ?? text
    }
    if (path === undefined) addTo(byHand)
    else files.change(path, edit)
  }
  if (!read.has(zone) && !edited.has(zone)) byHand.add(zone)
  return {
    zones: [...new Set([zone, ...edited, ...byHand, ...taken])],
    zonesByHand: [
      ...byHand,
      ...(settings.include === undefined ? [] : ['the zones of included files and their parents']),
    ],
    taken: [...taken],
  }
}

/** The zones of a configuration, with the paths of their files. One that is transferred from a primary has no path. */
export function listZoneFiles(
  { zones }: WrittenSettings,
  dir: string,
): { readonly apex: string; readonly path: string | undefined }[] {
  return Object.entries(zones ?? {}).map(([key, settings]) => ({
    apex: key.toLowerCase().replace(/\.$/, ''),
    path: typeof settings?.records === 'string' ? join(dir, settings.records) : undefined,
  }))
}

/** A vantage stays if it has settings of its own, or if an entry of `geo.networks` may name it. */
function changeVantages(
  { health, geo, include }: WrittenSettings,
  text: string,
  { member: { vantage }, isJoining }: MemberMove,
  others: readonly FleetMember[],
): string {
  const vantages = health?.vantages ?? {}
  const path = ['health', 'vantages']
  if (isJoining) return Object.hasOwn(vantages, vantage) ? text : addItem(text, path, `${yamlScalar(vantage)}: {}`)
  const isNeeded = others.some((other) => other.vantage === vantage) || Object.keys(vantages[vantage] ?? {}).length > 0
  return isNeeded || (geo?.networks ?? include) !== undefined
    ? text
    : removeItem(text, path, Object.keys(vantages).indexOf(vantage))
}

/** A member's joining or leaving, with what it changes in the fleet settings. */
export interface PublishedMove extends MemberMove, ChangedZones {
  /** Whether the fleet settings in force lack it. */
  readonly needsApply: boolean
}
