import { formatRdata, formatRtype, type Name, Rtype, readName } from '@windrose/dns'
import { type ExportedRecord, findProviderService } from '@windrose/importers'
import { formatFirst } from '@windrose/text'
import { isAlias, type LineRefusal, ownerHost, targetOf } from './doubt-records.ts'
import { fixSpf } from './fix-spf.ts'
import { isPointer } from './former-answers.ts'
import { COPIES_MAX, isMoving, type MovingZone, refuseRecord, spend, type ZoneRewrite } from './moving-zone.ts'

/** The records of a zone in which nothing but the web site follows the new addresses. */
export interface KeptAddresses {
  /** Those that have not changed are the same objects as before. With a refusal, they are incomplete. */
  readonly records: readonly ExportedRecord[]
  /** What has changed and why, in sentences. */
  readonly reasons: readonly string[]
  readonly refusals: readonly LineRefusal[]
  /** The names whose CNAME or alias has given way to the former addresses. */
  readonly pinnedNames: readonly string[]
}

/**
 * Rewrites the records that relied on the former address of a host, so that they keep it. The other sites are known to serve only the
 * steered names: they have no mailboxes, and may not send mail. `records` are those that the new zone keeps.
 */
export function keepAddresses(records: readonly ExportedRecord[], moving: MovingZone): KeptAddresses {
  const servers = new Set(records.filter(namesServer).map(targetOf))
  const pinned = new Set(records.filter((record) => meansMachine(moving, record, servers)))
  const pinnedNames = [...new Set(pinned.values().map(ownerHost))]
  const work: ZoneRewrite = {
    ...moving,
    targets: new Set(records.map(targetOf)),
    pinned,
    substitutes: new Map(),
    added: [],
    reasons: [],
    refusals: [],
    room: COPIES_MAX,
  }
  const rewritten = records
    .flatMap((record) => (pinned.has(record) ? pinPointer(work, record) : record))
    .map((record) => fixSpf(work, fixTarget(work, record)))
  if (pinned.size > 0)
    work.reasons.push(
      `${formatFirst(pinnedNames, 20)}: a CNAME or alias seems to mean one machine, so the former addresses replace it`,
    )
  addImplicitMx(work)
  return {
    records: [...rewritten, ...work.added],
    reasons: [...new Set(work.reasons)],
    refusals: work.refusals,
    pinnedNames,
  }
}

/** The usual first labels of names for mail and for logging in. A number may follow. */
const MACHINE_LABEL =
  /^(mail|email|webmail|mx|smtps?|imaps?|pop|pop3s|autoconfig|autodiscover|ftps?|sftp|ssh|vpn|cpanel|whm|webdisk)-?\d*\./

/**
 * Whether the record is a CNAME or alias that must keep the former addresses, and can. One that leads to a steered name below the apex
 * means the web site, unless its name is among `servers` or has the label of a machine.
 */
function meansMachine(
  { zone, former, steered, hosts }: MovingZone,
  record: ExportedRecord,
  servers: ReadonlySet<string | undefined>,
): boolean {
  const owner = ownerHost(record)
  // A name with an underscore is not a host.
  if (!isPointer(record) || /(^|\.)_/.test(owner)) return false
  const { path, records = [] } = former.resolve(targetOf(record)!)
  const host = path.find((name) => hosts.includes(name))
  if (host === undefined || records.length === 0) return false
  if (host === zone || !steered.includes(host)) return host === path[0]
  return servers.has(owner) || (owner !== zone && MACHINE_LABEL.test(owner))
}

/** A CNAME or alias gives way to the records that it led to. */
function pinPointer(work: ZoneRewrite, record: ExportedRecord): readonly ExportedRecord[] {
  const { path, records = [] } = work.former.resolve(targetOf(record)!)
  if (isPointer(records[0]!)) return [{ ...record, rdata: records[0]!.rdata }]
  // A CNAME also gave its name the mail records of its target.
  const mail = isAlias(record) ? [] : work.former.findMailRecords(path.at(-1)!)
  const remarks = { ...record.remarks, standsFor: undefined }
  return [records, mail]
    .flatMap((sources) => spend(work, record, sources))
    .map(({ rtype, ttl, rdata }) => ({ ...record, rtype, ttl, rdata, remarks }))
}

/** The types whose target is a server that is not the web site. */
const SERVER_TYPES: readonly number[] = [Rtype.MX, Rtype.SRV, Rtype.NS, Rtype.SVCB, Rtype.AFSDB, Rtype.KX, Rtype.RT]

/** Whether the target of the record is such a server. */
function namesServer(record: ExportedRecord): boolean {
  return SERVER_TYPES.includes(record.rtype) && !(record.rtype === Rtype.SRV && [80, 443].includes(readPort(record)))
}

/** The clients of these services look for the domain in a certificate, and not for the target, or they use none. */
const RENAMABLE_SERVICE = /^_(xmpps?-(client|server)|sips?|minecraft|ts3)\./

/** A record that names a server gets a new name with the former addresses. */
function fixTarget(work: ZoneRewrite, record: ExportedRecord): ExportedRecord {
  const target = targetOf(record)
  if (!namesServer(record) || target === undefined || !isMoving(work, target)) return record
  const substitute = findSubstitute(work, record, target)
  if (substitute === undefined) return record
  const head = record.rdata.subarray(0, record.rtype === Rtype.MX ? 2 : 6)
  return { ...record, rdata: Uint8Array.from([...head, ...toName(substitute)]) }
}

/** Without an MX record, mail goes to the addresses of the domain: RFC 5321 section 5.1. */
function addImplicitMx(work: ZoneRewrite): void {
  const { zone, former } = work
  const { records = [] } = former.resolve(zone)
  const [first] = records
  if (!isMoving(work, zone) || first === undefined) return
  if (former.findMailRecords(zone).some(({ rtype }) => rtype === Rtype.MX)) return
  // A proxy, a web host behind an alias, and a parking page take no mail.
  if (records.some((record) => record.remarks.isProxied || isPointer(record) || isProviderService(record))) return
  const mx = { ...first, owner: toName(zone), rtype: Rtype.MX, rdata: Uint8Array.from([0, 0, ...toName(zone)]) }
  work.reasons.push(
    `${zone} had no MX record, so its mail went to its address, and now it has one. If it gets no mail, write "MX 0 ." instead`,
  )
  work.added.push(fixTarget(work, mx))
}

/** Adds a name with the former addresses of the record's target, and returns it. Refuses the record if that would not do. */
function findSubstitute(work: ZoneRewrite, record: ExportedRecord, target: string): string | undefined {
  const { records = [] } = work.former.resolve(target)
  const label = record.rtype === Rtype.MX ? 'mx' : record.rtype === Rtype.NS ? 'dns' : 'srv'
  const key = `${label} ${target}`
  const isKnown = work.substitutes.has(key)
  const name = work.substitutes.getOrInsertComputed(key, () => findFreeName(work, label))
  const obstacle = records.length === 0 ? UNKNOWN_ADDRESS : findObstacle(work, record, target)
  if (obstacle !== undefined) {
    const values = records
      .slice(0, 4)
      .map((source) => (isPointer(source) ? `ALIAS ${targetOf(source)}.` : formatData(source)))
    const data = formatData(record).split(' ')
    const lines = [
      ...(values.length === 0 ? ['A ADDRESS'] : values).map((value) => `${name}. ${value}`),
      `${ownerHost(record)}. ${data.map((word) => (word.toLowerCase() === `${target}.` ? `${name}.` : word)).join(' ')}`,
    ]
    const what = `the ${data[0]} record names ${target}, whose addresses change. ${obstacle}: ${lines.map((line) => `"${line}"`).join(', ')}`
    return refuseRecord(work, record, what)
  }
  if (isKnown) return name
  for (const source of spend(work, record, records)) {
    // These targets must not be CNAMEs.
    const [rtype, standsFor] = isPointer(source) ? [Rtype.PTR, 'alias' as const] : [source.rtype, undefined]
    work.added.push({
      ...source,
      owner: toName(name),
      rtype,
      remarks: { ...source.remarks, standsFor, isProxied: false },
    })
  }
  work.reasons.push(
    record.rtype === Rtype.MX
      ? `mail that went to ${target} goes to ${name}, which has the former addresses. Put that name wherever ${target} means the mail server: in mail programs, in its certificate, greeting and reverse DNS, and in the records of other domains`
      : `SRV records that named ${target} name ${name}, which has the former addresses`,
  )
  return name
}

const UNKNOWN_ADDRESS =
  'The file does not show its former ones. Delete the record, or give the server a name of its own, and write'

/** Why the server cannot simply get another name, and what to do before it does. */
function findObstacle({ former }: ZoneRewrite, record: ExportedRecord, target: string): string | undefined {
  const owner = ownerHost(record)
  if (record.rtype === Rtype.NS)
    return "Give the name server a name of its own, also in its zone's NS records, and write"
  const isMail = record.rtype === Rtype.MX
  if (!isMail && !(record.rtype === Rtype.SRV && RENAMABLE_SERVICE.test(owner)))
    return 'Clients may look for that name in the certificate. Add a new name to it, and write'
  if (isMail && former.exists(`_mta-sts.${owner}`))
    return 'MTA-STS forbids another name. Add a new name to the policy and the certificate, change the id of the policy, and write'
  const tlsa = isMail ? `_25._tcp.${target}` : `_${readPort(record)}.${owner.split('.')[1]}.${target}`
  return former.exists(tlsa)
    ? `Move the TLSA record ${tlsa} to a new name, add that to the certificate, and write`
    : undefined
}

function findFreeName({ zone, former, hosts, targets, substitutes }: ZoneRewrite, label: string): string {
  const taken = new Set([...hosts, ...substitutes.values()])
  for (let number = 1; ; number++) {
    const name = `${label}${number === 1 ? '' : number}.${zone}`
    if (!former.exists(name) && !targets.has(name) && !taken.has(name)) return name
  }
}

function isProviderService(record: ExportedRecord): boolean {
  return findProviderService(formatData(record)) !== undefined
}

/** The type and the rdata, as in a zone file. */
export function formatData({ rtype, rdata }: ExportedRecord): string {
  return `${formatRtype(rtype)} ${formatRdata(rtype, rdata)}`
}

/** The port of an SRV record. */
function readPort({ rdata }: ExportedRecord): number {
  return (rdata[4]! << 8) | rdata[5]!
}

function toName(host: string): Name {
  return readName(`${host}.`) as Name
}
