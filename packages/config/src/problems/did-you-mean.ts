import { suggestName } from '@windrose/text'

/** `did you mean "X"?`, or undefined when no known name is near. For names that a configuration defines, use `suggest`. */
export function didYouMean(typed: string, known: readonly string[]): string | undefined {
  const word = SWITCHES[typed.toLowerCase()]
  const meant = word !== undefined && known.includes(word) ? word : suggestName(typed, known)
  return meant === undefined ? undefined : `did you mean "${meant}"?`
}

/** YAML 1.2 reads these as text, and "no" is as near to "on" as to "off". */
const SWITCHES: Readonly<Record<string, string>> = {
  n: 'off',
  no: 'off',
  false: 'off',
  disabled: 'off',
  y: 'on',
  yes: 'on',
  true: 'on',
  enabled: 'on',
}
