import type { JSX } from 'preact'

interface SwitchProps<Choice extends string> {
  /** What is chosen, for screen readers. */
  readonly legend: string
  readonly choices: Readonly<Record<Choice, string>>
  readonly value: Choice
  readonly onChoice: (choice: Choice) => void
}

/** A choice between two or three words that are all visible. */
export function Switch<Choice extends string>({ legend, choices, value, onChoice }: SwitchProps<Choice>): JSX.Element {
  return (
    <fieldset class="switch">
      <legend class="hidden">{legend}</legend>
      {(Object.keys(choices) as Choice[]).map((choice) => (
        <label key={choice}>
          <input type="radio" name={legend} checked={choice === value} onChange={() => onChoice(choice)} />
          {choices[choice]}
        </label>
      ))}
    </fieldset>
  )
}

/** The record types by the words for their clients. */
export const FAMILY_WORDS = { A: 'IPv4', AAAA: 'IPv6' } as const
/** The record type whose clients a view shows. */
export type ShownFamily = keyof typeof FAMILY_WORDS
