import { FALLBACKS_MAX } from '@windrose/api'
import { CommandFailure, ExitCode } from '@windrose/terminal'

/** Reads the URL of a control API, and returns its origin. Throws a CommandFailure, which has `where` and hides a password. */
export function readApiAddress(text: string, where = ''): string {
  const url = URL.parse(text)
  if (url !== null && /^https?:$/.test(url.protocol)) return url.origin
  const shown = text.replace(/(^|\/)[^/]*@/, '$1***@').slice(0, SHOWN_MAX)
  const message = `invalid API address "${shown}"${where}: expected a URL, such as https://ns1.example.com:8053`
  throw new CommandFailure(message, ExitCode.usage)
}

/** Reads the URLs of WINDROSE_API_FALLBACKS, between commas or spaces. Throws a CommandFailure. */
export function readFallbacks(text: string): readonly string[] {
  const words = text.split(/[\s,]+/).filter((word) => word !== '')
  if (words.length > FALLBACKS_MAX) {
    const message = `WINDROSE_API_FALLBACKS has ${words.length} URLs, the limit is ${FALLBACKS_MAX}: list one server of each site`
    throw new CommandFailure(message, ExitCode.usage)
  }
  return words.map((word) => readApiAddress(word, ' in WINDROSE_API_FALLBACKS'))
}

const SHOWN_MAX = 200
