import type { JSX } from 'preact'
import { useFirstRows } from '../common/first-rows.tsx'

/** The first warnings about an override, and a button that shows the rest. */
export function Warnings({
  texts,
  class: style,
}: {
  readonly texts: readonly string[]
  readonly class: string
}): JSX.Element {
  const [shown, more] = useFirstRows(texts, 5, 'warnings')
  return (
    <>
      {shown.map((text) => (
        <p key={text} class={style}>
          Warning: {text}
        </p>
      ))}
      {more}
    </>
  )
}
