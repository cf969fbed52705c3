import type { JSX } from 'preact'

interface FilterProps {
  readonly label?: string
  readonly value: string
  readonly onInput: (value: string) => void
}

/** A field for the words that the rows below must contain. */
export function Filter({ label = 'Filter by service or site', value, onInput }: FilterProps): JSX.Element {
  return (
    <input
      aria-label={label}
      placeholder={label}
      maxLength={255}
      value={value}
      onInput={(event) => onInput(event.currentTarget.value)}
    />
  )
}

/** Whether each word of the filter is a part of one of the texts, in any case. */
export function matchesFilter(texts: readonly (string | undefined)[], filter: string): boolean {
  const all = texts.join(' ').toLowerCase()
  return filter
    .toLowerCase()
    .split(' ')
    .every((word) => all.includes(word))
}
