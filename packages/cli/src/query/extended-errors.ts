import { EdnsOption, type Message } from '@windrose/dns'
import { printableText } from '@windrose/text'

interface ExtendedError {
  readonly code: number
  /** Null for a code that windrose does not send. */
  readonly name: string | null
  readonly text: string
}

const NAMES: Readonly<Record<number, string>> = {
  0: 'Other',
  3: 'Stale Answer',
  14: 'Not Ready',
  18: 'Prohibited',
  20: 'Not Authoritative',
  21: 'Not Supported',
}

/** The extended DNS errors of a response (RFC 8914). An option that is too short for a code is ignored. */
export function extendedErrorsOf({ edns }: Pick<Message, 'edns'>): readonly ExtendedError[] {
  return (edns?.options ?? [])
    .filter(({ code, data }) => code === EdnsOption.EXTENDED_ERROR && data.length >= 2)
    .map(({ data }) => {
      const octets = Buffer.from(data)
      const code = octets.readUInt16BE()
      return { code, name: NAMES[code] ?? null, text: octets.toString('utf8', 2).replace(/\0$/, '') }
    })
}

/** Formats an extended error as dig does. */
export function formatExtendedError({ code, name, text }: ExtendedError): string {
  return `; EDE ${code}${name === null ? '' : ` (${name})`}${text === '' ? '' : `: ${printableText(text, 500)}`}`
}
