/** Makes text from another process safe for logs and terminals: one line, no control characters, limited length. */
export function printableText(text: string, limit = 160): string {
  const line = text.replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]+/gu, ' ').trim()
  return line.length > limit ? `${line.slice(0, limit - 1)}\u2026` : line
}
