import { suggestName } from '@windrose/text'
import type { z } from 'zod'
import { NAMED_SECTIONS } from './include-parts.ts'
import { allowedKeys } from './schema/allowed-keys.ts'
import { issueMessage, schemaFindings } from './schema/findings.ts'
import type { DocumentFinding, SourceDocument } from './yaml/source-document.ts'

/** The settings of a document, as far as its shape is valid. */
export interface ReadShape<Shape> {
  /** Without the entries whose shape is invalid; missing if too little would be left. */
  readonly settings?: Shape
  /** The problems with the shape. */
  readonly findings: readonly DocumentFinding[]
  /** Sections and entries that were left out (`services.web` as `services/web`): references to them are not reported. */
  readonly leftOut: ReadonlySet<string>
}

/**
 * Checks the shape of a configuration, or of a team's file.
 *
 * An invalid entry does not hide problems elsewhere: it is left out and reading goes on, so that one run lists everything. For an
 * unknown key only the key is left out, or it is taken for the key that was probably meant. Any other problem removes its whole
 * entry (a site, a service).
 */
export function readShape<Shape>(document: SourceDocument, schema: z.ZodType<Shape>): ReadShape<Shape> {
  if (typeof document.value !== 'object' || document.value === null || Array.isArray(document.value)) {
    const message = (document.value ?? null) === null ? EMPTY : NOT_A_MAPPING
    return { findings: [{ severity: 'error', path: [], message }], leftOut: new Set() }
  }
  const value = withoutUnread(document.value as Record<string, unknown>)
  const first = schema.safeParse(value, { error: issueMessage })
  if (first.success) return { settings: first.data, findings: [], leftOut: new Set() }
  const findings = schemaFindings(first.error.issues, schema, document)
  const leftOut = new Set<string>()
  const rest = structuredClone(value)
  let { issues } = first.error
  for (let pass = 0; pass < PASSES_MAX; pass++) {
    const unknownKeys = issues.filter(({ code }) => code === 'unrecognized_keys')
    leaveOut(schema, rest, unknownKeys.length > 0 ? unknownKeys : issues, leftOut)
    const again = schema.safeParse(rest)
    if (again.success) return { settings: again.data, findings, leftOut }
    issues = again.error.issues
  }
  return { findings, leftOut }
}

/** Enough for unknown keys, the problems that they hid, and the problems in entries. */
const PASSES_MAX = 6

/**
 * Removes `x-` keys, whose values other entries take over, and sections that are empty because all their entries are commented
 * out.
 */
function withoutUnread(value: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value).filter(([key, section]) => section !== null && !key.startsWith('x-')))
}

function leaveOut(
  schema: z.ZodType,
  value: Record<string, unknown>,
  issues: readonly z.core.$ZodIssue[],
  leftOut: Set<string>,
): void {
  for (const issue of issues) {
    if (issue.code === 'unrecognized_keys') {
      const mapping = issue.path.reduce<unknown>(entryOf, value)
      for (const key of issue.keys) {
        const meant = suggestName(key, allowedKeys(schema, issue.path.map(segmentOf)))
        if (isMapping(mapping)) renameKey(mapping, key, meant)
        if (issue.path.length === 0 && meant !== undefined) leftOut.add(meant)
      }
      continue
    }
    const [section, entry] = issue.path.map(String)
    if (section === undefined) continue
    const entries = value[section]
    if (entry !== undefined && NAMED_SECTIONS.has(section) && isMapping(entries)) {
      delete entries[entry]
      leftOut.add(`${section}/${entry}`)
    } else {
      delete value[section]
      leftOut.add(section)
    }
  }
}

/** Gives a scalar the key that was meant. Other values are removed, because problems inside them would have the wrong position. */
function renameKey(mapping: Record<string, unknown>, key: string, meant: string | undefined): void {
  const value = mapping[key]
  if (meant !== undefined && typeof value !== 'object' && !Object.hasOwn(mapping, meant)) mapping[meant] = value
  delete mapping[key]
}

function segmentOf(segment: PropertyKey): string | number {
  return typeof segment === 'number' ? segment : String(segment)
}

function entryOf(mapping: unknown, key: PropertyKey): unknown {
  return typeof mapping === 'object' && mapping !== null ? (mapping as Record<PropertyKey, unknown>)[key] : undefined
}

function isMapping(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

const NOT_A_MAPPING = 'expected a mapping (KEY: VALUE)'
const EMPTY = 'the file holds no configuration'
