import type { ConfigBody } from '@windrose/api'

/** The usual name of the file with the fleet settings. */
export const FLEET_FILE = 'gslb.yaml'

const HEADER = /^# Pulled from .*, content ([0-9a-f]{12}|none)\. .*\r?\n/m

/** The text of a main file, with a first line that says what it was pulled from. */
export function withPulledHeader(text: string, { head, content }: Pick<ConfigBody, 'head' | 'content'>): string {
  const from =
    content === null
      ? "a server's local configuration"
      : head === null
        ? 'a saved revision'
        : `rollout ${head.replace(/\W/g, '-')}`
  const header = `# Pulled from ${from}, content ${content?.slice(0, 12) ?? 'none'}. Keep this line on a server.`
  return `${header}\n${text.replace(HEADER, '')}`
}

/** The start of the hash of the revision that a file was pulled from, or `none`. Undefined if it was not pulled. */
export function pulledContentOf(text: string): string | undefined {
  return HEADER.exec(text)?.[1]
}
