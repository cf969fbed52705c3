import type { Position } from '@windrose/text'

/**
 * A part of the source that the result does not contain, or not exactly:
 *
 * - `left out`: nothing replaces it
 * - `changed`: something similar replaces it
 * - `to do`: it is included, but needs something that the source does not contain
 */
export interface ImportFinding {
  readonly kind: 'left out' | 'changed' | 'to do'
  readonly position: Position
  /** What is affected, and why; without a final full stop. */
  readonly message: string
  /** What the user can do. */
  readonly hint?: string | undefined
}

/** Whether windrose answers differently than the source, or may do so. */
export function isLoss({ kind }: ImportFinding): boolean {
  return kind !== 'to do'
}

/**
 * Groups the findings that have the same cause, in the order of the first one. A message names its subject first and its cause
 * last, with colons between them; names, addresses, numbers and quoted values do not count.
 */
export function groupFindings(findings: readonly ImportFinding[]): ImportFinding[][] {
  const causeKey = ({ kind, message, hint = '' }: ImportFinding): string =>
    `${kind}\n${message.split(': ').at(-1)}\n${hint}`.replace(PARTICULARS, '_').replace(/_(, _)+/g, '_')
  return [...Map.groupBy(findings, causeKey).values()]
}

const PARTICULARS = /"[^"\n]*"|(?<![^\s])(?:[^\s,]*[\d/][^\s,]*|[^\s,]+\.(?=[\s,]|$)|[a-z]+:[A-Z]{2}\b)/g

/** What a finding is about, such as `www.example.com A`. */
export function findingSubject({ message }: ImportFinding): string {
  return message.split(': ')[0]!
}
