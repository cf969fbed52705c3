import type { DocumentPath } from '../yaml/document-path.ts'

/**
 * A value as it could stand in the file, on one line. Undefined if it is long, or if a part of it may be secret. `parsed` tells
 * a duration or a switch from free text.
 */
export function showValue(path: DocumentPath, written: unknown, parsed: unknown): string | undefined {
  const text = format(path, written, parsed)
  return text !== undefined && text.length <= WIDTH ? text : undefined
}

const WIDTH = 100

function format(path: DocumentPath, written: unknown, parsed: unknown): string | undefined {
  if (typeof written !== 'object' || written === null) {
    if (typeof written !== 'string') return String(written)
    const isFreeText = typeof parsed !== 'number' && typeof parsed !== 'boolean'
    if (isFreeText && !isPublic(path, written)) return undefined
    return /^[\w./*@:-]+$/.test(written) ? written : JSON.stringify(written)
  }
  const keys = Object.keys(written)
  if (keys.length > WIDTH / 3) return undefined
  const isList = Array.isArray(written)
  const parts = keys.map((key) => {
    const text = format([...path, isList ? Number(key) : key], written[key as never], Object(parsed)[key])
    return isList || text === undefined ? text : `${key}: ${text}`
  })
  if (parts.includes(undefined)) return undefined
  return isList ? `[${parts.join(', ')}]` : parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`
}

/** Texts are hidden unless they are known to be harmless, so that a new key of checks, stores or notifications is hidden too. */
function isPublic(path: DocumentPath, text: string): boolean {
  const key = path.filter((segment) => typeof segment === 'string').join(' ')
  return PUBLIC.test(key) && !key.endsWith(' comment') && !/\?|:\/\//.test(text)
}

const PUBLIC =
  /^(sites|check_defaults|services|zones|geo|guarantees|listen|server|log|health (ramp|vantages|views))( |$)|^checks \S+ (type|path|host|method)$/
