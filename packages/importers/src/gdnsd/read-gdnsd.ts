import { join } from 'node:path'
import { formatName, isWithin, type Name, readName, readPeriod } from '@windrose/dns'
import { readAddress, readSocketAddress } from '@windrose/ip'
import { addPlannedService, ttlValue } from '../add-service.ts'
import { splitString } from '../character-strings.ts'
import { type Draft, section, ValueWithOrigin, type YamlSection } from '../draft.ts'
import { listFolder } from '../input-files.ts'
import { commentsOfPieces, type MasterFileDialect, quoteRecord, readPieces } from '../master-file.ts'
import { steeredName } from '../names.ts'
import type { Piece } from '../piece.ts'
import { readGeoMaps } from './geo-maps.ts'
import { Resources } from './resources.ts'
import { readServiceTypes } from './service-types.ts'
import { asVscfHash, asVscfTexts, GdnsdSettings, quoteEntry } from './settings.ts'
import { readVscf } from './vscf.ts'

/**
 * Reads a gdnsd configuration (version 3). `input` is its folder, or the file `config` in it. Datacenters become sites, resources
 * become services, service types become checks, and DYNA and DYNC records become `steer` entries.
 */
export function readGdnsd(draft: Draft, input: string): void {
  const folder = listFolder(draft, input) === undefined ? join(input, '..') : input
  const root = readVscf(draft, folder === input ? join(input, 'config') : input)
  if (root === undefined) return
  const top = new GdnsdSettings(draft, root)
  const ttls = readOptions(draft, new GdnsdSettings(draft, top.hash('options')))
  const types = readServiceTypes(draft, top.hash('service_types'))
  const plugins = top.hash('plugins')
  const maps = readGeoMaps(
    draft,
    asVscfHash(asVscfHash(plugins.get('geoip')?.value).get('maps')?.value),
    join(folder, 'geoip'),
  )
  const resources = new Resources(draft, plugins, { types, maps })
  for (const file of listFolder(draft, join(folder, 'zones')) ?? []) {
    const apex = readName(`${file.replaceAll('@', '/').replace(/^ROOT_ZONE$/, '')}.`)
    const path = join(folder, 'zones', file)
    if (listFolder(draft, path) !== undefined) continue
    if ('problem' in apex)
      draft.leaveOut({ file: path, line: 1, column: 1 }, `${file}: not a zone`, 'name the file like its zone')
    else readZone(draft, { path, apex, resources, ttls })
  }
  // Resources that no zone uses have no effect, but may be needed later.
  for (const [key, { entry }] of resources.unused) {
    const plan = resources.plan(key, entry.position)
    if (plan !== undefined) addPlannedService(draft, plan, { name: entry.key, ttl: undefined, origin: entry, own: key })
  }
}

/** Bounds of TTLs in seconds. */
interface Ttls {
  readonly usual: number
  readonly min: number
  readonly max: number
}

/**
 * Reads the `options` that affect answers. Those of the process and the machine are ignored: threads, buffers, directories,
 * control sockets.
 */
function readOptions(draft: Draft, options: GdnsdSettings): Ttls {
  const port = options.number('dns_port') ?? 53
  const listen = options.take('listen')
  const addresses = listen?.value instanceof Map ? [...listen.value.keys()] : asVscfTexts(listen?.value ?? [])
  for (const text of addresses) {
    const address = readAddress(text)
    if (text === 'any') draft.listen.push(`0.0.0.0:${port}`, `[::]:${port}`)
    else if (address !== undefined) draft.listen.push(address.length === 16 ? `[${text}]:${port}` : `${text}:${port}`)
    else if (!('problem' in readSocketAddress(text))) draft.listen.push(text)
    else draft.leaveOut(listen!.position, `${quoteEntry(listen!)}: not an address`, 'add it to "listen"')
  }
  if (draft.listen.join() === '0.0.0.0:53,[::]:53') draft.listen.length = 0
  const payload = options.number('max_edns_response')
  const nsid = options.text('nsid_ascii')
  const chaos = options.text('chaos_response')
  if (payload !== undefined && payload !== 1232)
    draft.server.set('edns_payload', Math.min(Math.max(payload, 512), 4096))
  const octets = options.take('nsid')
  if (octets !== undefined)
    draft.leaveOut(octets.position, `${quoteEntry(octets)}: the NSID of windrose is a text`, 'set "server.nsid"')
  if (nsid) draft.server.set('nsid', nsid)
  if (chaos) draft.server.set('chaos', section({ version: chaos }))
  if (options.text('edns_client_subnet')?.toLowerCase() === 'false') draft.server.set('ecs', false)
  const [usual = 86_400, min = 5, max = 3_600_000] = ['zones_default_ttl', 'min_ttl', 'max_ttl'].map((key) =>
    options.number(key),
  )
  return { usual: clampTtl(usual, { min, max }), min, max }
}

function clampTtl(ttl: number, { min, max }: Pick<Ttls, 'min' | 'max'>): number {
  return Math.min(Math.max(ttl, min), max)
}

interface Zone {
  readonly path: string
  readonly apex: Name
  readonly resources: Resources
  readonly ttls: Ttls
}

/** Converts a zone: DYNA and DYNC records become `steer` entries, all others stay in the master file. */
function readZone(draft: Draft, { path, apex, resources, ttls }: Zone): void {
  const steer: YamlSection = new Map()
  const all = readPieces(draft, path, apex, dialectOf(ttls))
  if (all.every(({ record }) => record === undefined)) draft.emptyZone(path)
  const pieces = all.filter((piece) => {
    const { record, position } = piece
    if (record === undefined || !/^DYN[AC]$/.test(record.type)) return true
    const leave = (why: string): undefined =>
      draft.leaveOut(position, `${quoteRecord(piece.text)}: ${why}`, 'correct it in the source')
    const key = record.rdata[0]?.text ?? ''
    const name = steeredName(record.owner, apex)
    const origin = { position, above: commentsOfPieces([piece]), beside: record.comment }
    const [max, min] = (record.ttl ?? String(ttls.usual)).split('/').map(readPeriod)
    if (!isWithin(record.owner, apex)) leave('the name is not in the zone')
    else if (max === undefined) leave('not a TTL')
    else if (steer.has(name)) leave('the name has a DYNA or DYNC record already')
    else if (/^reflect(!|$)/.test(key)) {
      steer.set(name, new ValueWithOrigin('whoami', origin))
      reportReflect(draft, piece, key)
    } else {
      const plan = resources.plan(key, position)
      const request = { name: key.replace(/^[^!]*!/, '').replaceAll('/', '-'), own: key, origin: resources.origin(key) }
      const ttl = ttlValue(clampTtl(max, ttls), min ? clampTtl(min, ttls) : undefined)
      const service = plan && addPlannedService(draft, plan, { ...request, ttl })
      if (service === undefined) leave(`${key} has nothing to answer with`)
      else steer.set(name, new ValueWithOrigin(service, origin))
    }
    return false
  })
  draft.zone(formatName(apex), { header: `$TTL ${ttls.usual}\n`, pieces, steer })
}

/**
 * Reports how the service that replaces a `reflect` resource differs. All modes of `reflect` but `dns` answer with the client subnet if the
 * query has one: gdnsd-plugin-reflect(8).
 */
function reportReflect(draft: Draft, { text, position }: Piece, key: string): void {
  const what = `${quoteRecord(text)}: the service "whoami" answers with TTL 0`
  if (key === 'reflect!dns') draft.change(position, `${what}, and also answers TXT`)
  else
    draft.change(
      position,
      `${what} and the address of the resolver, never with the client subnet`,
      'ask for TXT to see the subnet',
    )
}

/**
 * gdnsd's own syntax: `@Z` for the zone, `@F` for the origin of the file, numbers in the SOA that wrap at 2^32, and strings of any
 * length.
 */
function dialectOf(ttls: Ttls): MasterFileDialect {
  return {
    restoresTtl: true,
    beginsAtOrigin: true,
    respell: ({ text, quoted }, { type, position, apex, fileOrigin }) => {
      if (type === 'TXT' && position >= 0) return splitString(text)
      if (type !== '' && position < 0) {
        const ttl = type.startsWith('DYN') ? undefined : readPeriod(text)
        return ttl === undefined || clampTtl(ttl, ttls) === ttl ? text : String(clampTtl(ttl, ttls))
      }
      if (quoted || type === 'CAA') return text
      if (type === 'SOA' && position >= 2 && /^\d+$/.test(text)) return String(BigInt.asUintN(32, BigInt(text)))
      const [, label = '', letter] = /^(.*\.)?@([ZF])$/i.exec(text) ?? []
      if (letter === undefined) return text
      return `${label}${formatName(/z/i.test(letter) ? apex : fileOrigin)}`.replace(/(.)\.\.$/, '$1.')
    },
  }
}
