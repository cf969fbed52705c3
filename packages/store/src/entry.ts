/** The version of an entry. */
export interface EntryVersion {
  /** Grows with every start of the writer, and when another process has written under its name. Entries call it `life`. */
  readonly incarnation: number
  /** Grows with every write within an incarnation. */
  readonly beat: number
}

/** Whether the first version of an entry is later than the second. */
export function isNewerVersion(a: EntryVersion, b: EntryVersion): boolean {
  return a.incarnation === b.incarnation ? a.beat > b.beat : a.incarnation > b.incarnation
}

/** The content of an entry, and its JSON from there to the end. */
export interface EntryBody {
  readonly body: unknown
  readonly tail: Buffer | undefined
}

/** The heartbeat of a server or agent: the entry that it writes to the stores at regular times. */
export interface Beat extends EntryVersion, EntryBody {
  /** Epoch milliseconds at which its process started. */
  readonly start: number
  /** Versions of the writer's parts, by name. */
  readonly versions: ReadonlyMap<string, number>
}

/** A larger piece of content that changes less often than the beat. */
export interface EntryPart extends EntryBody {
  readonly incarnation: number
  readonly part: number
  /** The format in which the body was written. `body` is upgraded already. */
  readonly bodyFormat: number
}

/**
 * Pure functions that take the body of a part from each format to the next, beginning with 1. They get unchecked JSON. A body of a later
 * format is read as it is, so a new format must stay readable for the program before it. Any other change needs a new FORMAT.
 */
export type BodyUpgrades = readonly ((body: unknown) => unknown)[]

/** The format of the entry around the body. */
export const FORMAT = 1
/** The reason for refusing an entry that a later release has written. Such an entry is never overwritten. */
export const NEWER_FORMAT = 'it has a newer format than this version of windrose reads'

/** Reads a beat, or returns a sentence that says why it is not one. `like` are known beats whose body this one may repeat. */
export function readBeat(json: Buffer, like: readonly EntryBody[]): Beat | string {
  return readEntry(json, like, ({ life: incarnation, beat, start, parts, more }, published) => {
    if (!isCount(incarnation) || !isCount(beat) || typeof start !== 'number' || !isObject(parts)) return undefined
    // Stored beats may list some of their parts in `more`.
    const listed = [...Object.entries(parts), ...Object.entries(isObject(more) ? more : {})]
    const versions = listed.filter(isPartVersion).slice(0, PARTS_MAX)
    return { incarnation, beat, start, versions: new Map(versions), ...published }
  })
}

/** Reads a part, or returns a sentence that says why it is not one. `like` are known parts whose body this one may repeat. */
export function readPart(json: Buffer, like: readonly EntryPart[], upgrades: BodyUpgrades): EntryPart | string {
  return readEntry(json, like, ({ life: incarnation, part, bodyFormat = 1 }, { body, tail }, same) => {
    if (!isCount(incarnation) || !isCount(part) || !isCount(bodyFormat) || bodyFormat === 0) return undefined
    if (same !== undefined && same.bodyFormat !== bodyFormat) return undefined
    const due = same === undefined ? upgrades.slice(bodyFormat - 1) : []
    return { incarnation, part, bodyFormat, body: due.reduce((before, upgrade) => upgrade(before), body), tail }
  })
}

type Fields = Readonly<Record<string, unknown>>

/**
 * Parses a beat or a part. Most beats repeat the last body of their writer, and most servers want the same targets probed. So a body that
 * is already known is reused, and only the short head is parsed.
 */
function readEntry<T extends EntryBody, Like extends EntryBody>(
  json: Buffer,
  like: readonly Like[],
  read: (fields: Fields, published: EntryBody, same?: Like) => T | undefined,
): T | string {
  const at = json.indexOf(BODY)
  const tail = at < 0 ? undefined : json.subarray(at)
  const same = tail && like.find((known) => known.tail?.equals(tail))
  const head = same && parseFields(`${json.toString('utf8', 0, at)}}`)
  const known = typeof head === 'object' ? read(head, { body: same!.body, tail }, same) : undefined
  if (known !== undefined) return known
  const fields = parseFields(json.toString())
  return typeof fields === 'string'
    ? fields
    : (read(fields, { body: fields['body'], tail }) ?? 'a field is missing or malformed')
}

function parseFields(json: string): Fields | string {
  try {
    const fields: unknown = JSON.parse(json)
    if (typeof fields !== 'object' || fields === null) return 'not an object'
    const { format } = fields as { readonly format?: unknown }
    if (isCount(format) && format > FORMAT) return NEWER_FORMAT
    return format === FORMAT ? (fields as Fields) : `format ${String(format).slice(0, 20)}, not ${FORMAT}`
  } catch {
    return 'not JSON'
  }
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null
}

function isPartVersion(entry: [string, unknown]): entry is [string, number] {
  return /^[a-z]{1,20}$/.test(entry[0]) && isCount(entry[1])
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0
}

/** The octets that begin the body of an entry. They cannot occur inside a JSON string, where quotes are escaped. */
const BODY = ',"body":'
/** The most parts of one beat. Further ones are skipped. */
const PARTS_MAX = 256
