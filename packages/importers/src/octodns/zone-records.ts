import { asciiName } from '@windrose/config'
import { isWithin, type Name, nameKey, readName } from '@windrose/dns'
import type { Draft, SourceOrigin } from '../draft.ts'
import type { SourceValue } from '../source-value.ts'
import { type OctodnsRecord, octodnsRecordTitle, recordValues } from './plans.ts'
import { DEFAULT_TTL } from './provider-settings.ts'
import type { OctodnsZone, RecordFile } from './providers.ts'

/** Reads the records of a zone's files, one after the other, and reports those that octoDNS would not send to its targets. */
export class ZoneRecords {
  readonly #draft: Draft
  readonly #apex: Name
  readonly #targets: readonly string[] | undefined
  /** The records, by owner and type as written. */
  readonly #records = new Map<string, readonly OctodnsRecord[]>()

  constructor(draft: Draft, apex: Name, { entry }: OctodnsZone) {
    this.#draft = draft
    this.#apex = apex
    this.#targets = entry?.at('targets')?.items.map(({ text = '' }) => text)
  }

  get all(): OctodnsRecord[] {
    return [...this.#records.values()].flat()
  }

  addFile(root: SourceValue, file: RecordFile): void {
    const draft = this.#draft
    if (!root.isMapping && root.items.length > 0) {
      draft.leaveOut(root.position, `${file.path}: expected records by name`, CORRECT)
    }
    for (const [relative, entry] of root.entries) {
      const owner = readName(relative === '' ? '@' : asciiName(relative), this.#apex)
      if ('problem' in owner) draft.leaveOut(entry.position, `${relative}: not a name: ${owner.problem}`)
      else
        for (const [i, view] of entry.items.entries()) {
          const origin = i === 0 && view !== entry ? joinComments(entry.origin, view.origin) : view.origin
          const type = view.textAt('type')?.trim().toUpperCase() ?? ''
          const ttl = view.at('ttl')?.number ?? file.ttl
          this.#add({ owner, type, ttl: ttl ?? DEFAULT_TTL, isTtlAssumed: ttl === undefined, view, origin }, file)
        }
    }
  }

  #add(record: OctodnsRecord, { replaces }: RecordFile): void {
    const { owner, type, view } = record
    const leave = (why: string, hint: string): undefined =>
      this.#draft.leaveOut(view.position, `${octodnsRecordTitle(record)}: ${why}`, hint)
    const key = `${nameKey(owner)} ${type}`
    const byHand = 'add it by hand if windrose should serve it'
    if (!isWithin(owner, this.#apex)) leave('the name is outside the zone', CORRECT)
    else if (view.flagAt('octodns', 'ignored') === true) leave('octoDNS ignores it', byHand)
    else if (!this.#isSent(view)) leave('octoDNS sends it to no target of the zone', byHand)
    else if (this.#records.has(key) && replaces !== true && !PROVIDER_TYPES.has(type)) {
      leave('the zone has this name and type already', 'join the two records')
    } else {
      if (view.at('ttl') !== undefined && view.at('ttl')?.number === undefined) {
        this.#draft.change(
          view.at('ttl')!.position,
          `${octodnsRecordTitle(record)}: the TTL is not a number; it is ${record.ttl} here`,
        )
      }
      reportOptions(this.#draft, record)
      this.#records.set(key, [...((replaces !== true && this.#records.get(key)) || []), ...byValueType(record)])
    }
  }

  #isSent(view: SourceValue): boolean {
    const [included = [], excluded = []] = ['included', 'excluded'].map((key) =>
      view.at('octodns', key)?.items.map(({ text }) => text),
    )
    const isSent = (target: string): boolean =>
      (included.length === 0 || included.includes(target)) && !excluded.includes(target)
    return this.#targets === undefined || this.#targets.length === 0 || this.#targets.some(isSent)
  }
}

const CORRECT = 'correct it in the source'

/** The types of single providers in which each value has a type of its own. */
const PROVIDER_TYPES: ReadonlyMap<string, 'alias' | 'lua'> = new Map([
  ['ROUTE53PROVIDER/ALIAS', 'alias'],
  ['POWERDNSPROVIDER/LUA', 'lua'],
])

function byValueType(record: OctodnsRecord): OctodnsRecord[] {
  const kind = PROVIDER_TYPES.get(record.type)
  const values = recordValues(record.view)
  if (kind === undefined || values.length === 0) return [record]
  return values.map((value) => ({ ...record, type: value.textAt('type')?.toUpperCase() ?? '', [kind]: value }))
}

/** The first of several records gets the comments above their name. */
function joinComments(name: SourceOrigin, { above = [], ...own }: SourceOrigin): SourceOrigin {
  return { ...own, above: [name.above ?? [], name.beside ?? [], above].flat() }
}

/** The types that Cloudflare can proxy. octoDNS ignores `proxied` on other types. */
const PROXIABLE_TYPES: ReadonlySet<string> = new Set(['A', 'AAAA', 'ALIAS', 'CNAME'])

/** Reports the settings of a record that have an effect and are not imported. */
function reportOptions(draft: Draft, record: OctodnsRecord): void {
  const proxied = record.view.at('octodns', 'cloudflare', 'proxied')
  if (proxied?.flagAt() === true && PROXIABLE_TYPES.has(record.type)) {
    draft.change(
      proxied.position,
      `${octodnsRecordTitle(record)}: was proxied by Cloudflare; clients now get the origin, without Cloudflare's cache, certificate and protection`,
      'make sure that the origin is not a placeholder, may be public and serves clients itself, or keep this name at Cloudflare',
    )
  }
  for (const [key, option] of record.view.at('octodns')?.entries ?? []) {
    if (['healthcheck', 'ignored', 'lenient'].includes(key) || !hasEffect(key, option)) continue
    const what = /^(in|ex)cluded$/.test(key) ? 'which keeps it from some providers' : 'a setting for another provider'
    const hint = 'check whether windrose needs something like it'
    draft.change(option.position, `${octodnsRecordTitle(record)}: imported without octodns.${key}, ${what}`, hint)
  }
}

/**
 * Whether an option changes anything that is not imported. A switch that is off does not. Checks take over the interval and threshold of
 * Route 53; its latency graphs change no answer.
 */
function hasEffect(path: string, option: SourceValue): boolean {
  if (/^route53\.healthcheck\.(request_interval|failure_threshold|measure_latency)$/.test(path)) return false
  // This one has a finding of its own.
  if (path === 'cloudflare.proxied' && option.flagAt() === true) return false
  // Included files can repeat each other many times, so the depth is limited.
  if (option.entries.length === 0 || path.split('.').length > 4)
    return option.flagAt() !== false && option.items.length > 0
  return option.entries.some(([key, inner]) => hasEffect(`${path}.${key}`, inner))
}
