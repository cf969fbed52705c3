import { parseDocument, Scalar, visit } from 'yaml'

/**
 * Escapes the characters that YAML files may no longer have as they are. Releases up to 0.7.0 took U+FFFD in a value. So they did with
 * characters that look like spaces, if a team had sent them through the API. Never throws.
 */
export function escapeOddCharacters(text: string): string {
  if (text.search(ODD) < 0) return text
  try {
    const document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false })
    visit(document, {
      Scalar: (_, node) => {
        if (String(node.value).search(ODD) >= 0) node.type = Scalar.QUOTE_DOUBLE
      },
    })
    const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`
    return document.toString({ lineWidth: 0 }).replace(ODD, escaped)
  } catch {
    // The reader of the configuration says what is wrong with it.
    return text
  }
}

const ODD = /[\u00a0\u2002-\u200b\u202f\ufeff\ufffd]/g
