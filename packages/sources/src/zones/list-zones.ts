import type { ZoneBody, ZonesBody } from '@windrose/api'
import { formatTime, type Server } from '@windrose/core'
import { Algorithm, formatName, keyTag, Rtype } from '@windrose/dns'
import { Inhibitor } from '@windrose/fleet'
import type { ZoneSigner } from '@windrose/nameserver'
import { maxOf } from '@windrose/system'
import { nodeRrset, openZones, ownerName, rrsetNode, rrsetRecords, type ZoneImage, zoneSoa } from '@windrose/zone'
import type { FollowedZones } from './follow-primaries.ts'

const ZONES_SHOWN = 1000

/** The served zones, and those that wait for their first transfer. Zones with problems come first. */
export async function listZones({ host, served, fleet }: Server, followedZones: FollowedZones): Promise<ZonesBody> {
  const { configuration, zones, keys, copies } = served.current.compiled
  const images = new Map(
    [...openZones(zones)].map((image, i) => [
      apexKey(formatName(ownerName(image, zoneSoa(image)))),
      { image, signer: keys?.signers[i] },
    ]),
  )
  const summaries = new Map(configuration.zones.map((summary) => [apexKey(summary.apex), summary]))
  const transfers = new Map(configuration.transfers.map((transfer) => [apexKey(formatName(transfer.apex)), transfer]))
  const copyOf = new Map(copies.map((copy) => [copy.apex, copy]))
  const problems = new Map<string, ZoneBody['problems'][number][]>()
  const inhibitor = new Inhibitor(fleet.problems.all.map((problem) => ({ problem })))
  for (const problem of fleet.problems.all) {
    const { about, level, message, isDormant } = problem
    if (isDormant || inhibitor.inhibits(problem)) continue
    for (const zone of about.zones?.map(apexKey) ?? []) problems.getOrInsert(zone, []).push({ level, message })
  }
  const severity = (zone: string): number =>
    maxOf([0, ...(problems.get(zone) ?? []).map(({ level }) => (level === 'error' ? 2 : 1))])
  const names = [...new Set([...summaries.keys(), ...transfers.keys()])].sort((a, b) => severity(b) - severity(a))

  async function describe(zone: string): Promise<ZoneBody> {
    const { image, signer } = images.get(zone) ?? {}
    const transfer = transfers.get(zone)
    const copy = copyOf.get(zone)
    const secondary = transfer && followedZones.find(zone)
    // The time of the copy's file is when a primary last confirmed it.
    const file = transfer && (await host.disk.stat(transfer.file).catch(() => undefined))
    return {
      zone,
      serial: image === undefined ? null : serialOf(image),
      records: summaries.get(zone)?.records ?? 0,
      steered: summaries.get(zone)?.steered ?? 0,
      primaries: (transfer?.primaries ?? []).map((primary) => {
        return { address: primary.address, port: primary.port, error: secondary?.failureOf(primary) ?? null }
      }),
      refreshedAt: file === undefined ? null : formatTime(file.mtimeMs),
      secondaries:
        copy === undefined
          ? null
          : { notify: copy.notify.map(({ address, port }) => ({ address, port })), needsTsig: copy.key !== undefined },
      keys: image === undefined ? [] : keysOf(image, signer),
      problems: problems.get(zone) ?? [],
    }
  }
  const listed = await Promise.all(names.slice(0, ZONES_SHOWN).map(describe))
  return { zones: listed, zonesLeftOut: names.length - listed.length }
}

function apexKey(name: string): string {
  return name.toLowerCase().replace(/\.?$/, '.')
}

/** The serial is the first of the five numbers that end an SOA record (RFC 1035 section 3.3.13). */
function serialOf(image: ZoneImage): number {
  const { rdata } = rrsetRecords(image, zoneSoa(image))[0]!
  return Buffer.from(rdata).readUInt32BE(rdata.length - 20)
}

const ALGORITHM_NAMES = new Map<number, string>(Object.entries(Algorithm).map(([name, number]) => [number, name]))

/** The rdata of a DNSKEY record begins with two octets of flags, the protocol and the algorithm (RFC 4034 section 2.1). */
function keysOf(image: ZoneImage, signer: ZoneSigner | undefined): ZoneBody['keys'] {
  const rrset = nodeRrset(image, rrsetNode(image, zoneSoa(image)), Rtype.DNSKEY)
  if (rrset < 0) return []
  return rrsetRecords(image, rrset).map(({ rdata }) => {
    const tag = keyTag(rdata)
    const algorithm = rdata[3]!
    const isEntry = (rdata[1]! & 1) === 1
    const [asZoneKey, asEntryKey] = [signer?.zoneKeys, signer?.entryKeys].map((keys) =>
      keys?.find((key) => key.tag === tag && key.algorithm === algorithm),
    )
    const signing = asZoneKey ?? asEntryKey
    return {
      tag,
      algorithm: ALGORITHM_NAMES.get(algorithm) ?? String(algorithm),
      role: !isEntry ? 'ZSK' : asZoneKey === undefined ? 'KSK' : 'CSK',
      isSigning: signing !== undefined,
      removedAt: signing?.withdrawnAt === undefined ? null : formatTime(signing.withdrawnAt * 1000),
    }
  })
}
