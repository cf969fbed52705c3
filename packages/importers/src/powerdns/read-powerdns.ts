import { basename, join, resolve } from 'node:path'
import { equalNames, formatName, isWithin, nameKey, ROOT, readName, readPeriod } from '@windrose/dns'
import { answerWith, type SteeredZone, showClient } from '../answer-with.ts'
import { splitString } from '../character-strings.ts'
import type { Draft } from '../draft.ts'
import type { ImportOptions } from '../import-options.ts'
import { listFolder } from '../input-files.ts'
import { commentsOfPieces, type MasterFileDialect, quoteRecord, readPieces } from '../master-file.ts'
import { readEndpointTarget } from '../names.ts'
import type { MasterRecord, Piece } from '../piece.ts'
import type { AnswerPlan } from '../plan.ts'
import { recordPiece } from '../record-lines.ts'
import { isGeoipFile, readGeoipFile } from './geoip/read-geoip.ts'
import { joinRecords, type TypedPlan } from './join-records.ts'
import { createSiteOf, type SiteOf } from './locate-sites.ts'
import { LuaFault } from './lua/values.ts'
import type { RecordLookup } from './lua-functions.ts'
import { codeOf, planOfCode, ShownClient, unlessFault } from './plan-of-code.ts'

const DIALECT: MasterFileDialect = {
  restoresTtl: false,
  beginsAtOrigin: false,
  firstTtl: '3600',
  joinsWords: true,
  respell: ({ text }, { type, position }) => (/^(TXT|SPF)$/.test(type) && position >= 0 ? splitString(text) : text),
}

/** Reads PowerDNS zones: a master file with LUA records, the YAML file of the geoip backend, or a folder of such files. */
export function readPowerdns(draft: Draft, input: string, options: ImportOptions): void {
  const siteOf = createSiteOf(draft, options)
  const paths = listFolder(draft, input)?.map((name) => join(input, name)) ?? [input]
  const files = paths.filter((path) => listFolder(draft, path) === undefined)
  const read = new Map<string, string>()
  for (const path of files) (isGeoipFile(path) ? readGeoipFile : readZone)(draft, path, { siteOf, read })
  // $INCLUDE and `zones_dir` may have led into a folder.
  const used = [...read.values(), ...[...draft.zoneFiles.values()].flatMap(({ pieces }) => filesOf(pieces))]
  for (const folder of new Set(paths).difference(new Set(files))) {
    if (used.some((file) => resolve(file).startsWith(join(resolve(folder), '/')))) continue
    if (listFolder(draft, folder)?.length === 0) continue
    const position = { file: folder, line: 1, column: 1 }
    draft.leaveOut(position, `${folder}: folders in the input are not searched`, 'if it has zones, import it too')
  }
  if (files.length > 0 || draft.findings.length > 0) return
  draft.leaveOut({ file: input, line: 1, column: 1 }, `${input}: there are no files`, HINT)
}

function filesOf(pieces: readonly Piece[]): string[] {
  return [...new Set(pieces.map(({ position }) => position.file))]
}

const HINT = 'give a master file, the YAML file of the geoip backend, or a folder of such files'

interface PowerdnsContext {
  readonly siteOf: SiteOf
  /** The file of each zone, by the key of its apex. */
  readonly read: Map<string, string>
}

function readZone(draft: Draft, path: string, { siteOf, read }: PowerdnsContext): void {
  const name = basename(path).replace(/^db\.|\.(zone|db|hosts|txt)$/g, '')
  const guess = readName(`${name}.`)
  const origin = 'problem' in guess ? ROOT : guess
  const pieces = readPieces(draft, path, origin, DIALECT)
  const apex = pieces.find(({ record }) => record?.type === 'SOA')?.record?.owner
  const other = apex && read.get(nameKey(apex))
  if (apex === undefined || other !== undefined) {
    const position = { file: path, line: 1, column: 1 }
    if (apex === undefined) draft.leaveOut(position, `${path}: no SOA record`, HINT)
    else draft.leaveOut(position, `${path}: ${other} has the same zone`, 'keep one file for each zone')
    return
  }
  read.set(nameKey(apex), path)
  const records = pieces.filter((piece): piece is SteeredPiece => piece.record !== undefined)
  const owners = Map.groupBy(records, ({ record }) => nameKey(record.owner))
  const zone: Zone = { draft, apex, steer: new Map(), lines: [], siteOf, owners }
  const replaced = new Map([...owners.values()].flatMap((group) => steerOwner(zone, group)))
  const kept = pieces.flatMap((piece) => replaced.get(piece) ?? [piece])
  draft.zone(formatName(apex), { header: `$ORIGIN ${formatName(origin)}\n`, pieces: kept, steer: zone.steer })
}

interface SteeredPiece extends Piece {
  readonly record: MasterRecord
}

interface Zone extends SteeredZone {
  readonly siteOf: SiteOf
  readonly owners: ReadonlyMap<string, readonly SteeredPiece[]>
}

/** Steers a name with LUA or ALIAS records. Returns the replacements for its pieces in the master file. */
function steerOwner(zone: Zone, group: readonly SteeredPiece[]): (readonly [Piece, readonly Piece[]])[] {
  const { draft, apex } = zone
  const isDynamic = ({ record }: SteeredPiece): boolean => record.type === 'LUA' || record.type === 'ALIAS'
  const isPlain = ({ record }: SteeredPiece): boolean => record.type === 'A' || record.type === 'AAAA'
  const [first] = group.filter(isDynamic)
  if (first === undefined) return []
  const { owner } = first.record
  const isAlone = !equalNames(owner, apex) && group.every((piece) => isDynamic(piece) || isPlain(piece))
  const shown: SteeredPiece[] = []
  const plans = group.filter(isDynamic).flatMap((piece): TypedPlan[] => {
    const plan = unlessFault({ draft, position: piece.position, name: quoteRecord(piece.text) }, () => {
      try {
        return planOf(zone, piece, isAlone ? 'cname' : 'alias')
      } catch (error) {
        if (!(error instanceof ShownClient) || !group.every(isDynamic)) throw error
        shown.push(piece)
        return undefined
      }
    })
    return plan === undefined ? [] : [{ type: typeOf(piece.record), plan }]
  })
  const plain = group.filter(isPlain)
  const gone = [...group.filter(isDynamic), ...(plans.length > 0 ? plain : [])]
  const before = zone.lines.length
  const { position } = first
  const origin = { position, above: commentsOfPieces(gone), beside: first.record.comment }
  const leave = (piece: Piece, why: string): undefined =>
    draft.leaveOut(piece.position, `${quoteRecord(piece.text)}: ${why}`, 'steer the name by hand')
  if (!isWithin(owner, apex)) leave(first, 'the name is not in the zone')
  else if (plans.length > 0) {
    for (const piece of shown) leave(piece, 'a name cannot both be steered and answer with the address of the client')
    const fixed = plain.flatMap((piece): TypedPlan[] => {
      const { type, rdata } = piece.record
      const target = readEndpointTarget(rdata[0]?.text ?? '')
      if (target === undefined || target.as !== undefined) return leave(piece, 'not an address') ?? []
      return [{ type, plan: { draw: 'all', endpoints: [target], panic: 0 } }]
    })
    const plan = joinRecords({ draft, position, name: formatName(owner).slice(0, -1) }, [...plans, ...fixed])
    const ttls = gone.map(({ record }) => ({ type: typeOf(record), ttl: readPeriod(record.ttl ?? '') ?? 3600 }))
    answerWith(zone, { owner, plan, ttls, origin })
  } else if (shown.length > 0) showClient(zone, owner, origin)
  const lines = zone.lines.slice(before).map((line) => recordPiece(line, first.record.origin, Number.NaN))
  return gone.map((piece) => [piece, piece === first ? lines : []])
}

/** The type of the answers of a record. */
function typeOf({ type, rdata }: MasterRecord): string {
  return type === 'LUA' ? (rdata[0]?.text.toUpperCase() ?? '') : type
}

/** The plan of a LUA or ALIAS record. Records with the content type LUA exist only to be included by others. */
function planOf(zone: Zone, { record, position }: SteeredPiece, as: 'cname' | 'alias'): AnswerPlan | undefined {
  const { draft, apex, siteOf, owners } = zone
  const [word] = record.rdata
  if (record.type === 'ALIAS') {
    const name = readName(word?.text ?? '', record.origin)
    if ('problem' in name) throw new LuaFault(name.problem)
    return { draw: 'all', endpoints: [{ target: formatName(name), as: 'alias' }], panic: 0 }
  }
  const type = typeOf(record)
  if (type === 'LUA') return undefined
  const included = (name: string): string[] => {
    const owner = readName(name, apex)
    const found = 'problem' in owner ? [] : (owners.get(nameKey(owner)) ?? [])
    return found.flatMap((piece) => (typeOf(piece.record) === 'LUA' ? codeOf(piece.record.rdata) : []))
  }
  const lookUp: RecordLookup = (name, wanted) => {
    const owner = readName(name, ROOT)
    if ('problem' in owner || !isWithin(owner, apex)) return undefined
    const found = (owners.get(nameKey(owner)) ?? []).filter((piece) => piece.record.type === wanted)
    return found.map(({ record: { rdata, origin } }) => {
      const text = rdata[0]?.text ?? ''
      const target = wanted === 'CNAME' ? readName(text, origin) : undefined
      return target === undefined || 'problem' in target ? text : formatName(target)
    })
  }
  const name = `${formatName(record.owner).slice(0, -1)} ${type}`
  return planOfCode({ draft, position, name, type, as, siteOf, code: codeOf(record.rdata), included, lookUp })
}
