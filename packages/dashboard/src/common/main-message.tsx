import type { Headline } from '@windrose/messages'
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

interface MainMessageProps extends Headline {
  /** Whether the text comes from data that is being replaced. */
  readonly isOld?: boolean
  /** The actions that are offered. */
  readonly children?: ComponentChildren
}

/** The main message of a view, which is also the title of the tab. */
export function MainMessage({
  isHurt,
  isHealthy,
  heading,
  lead,
  isOld = false,
  children,
}: MainMessageProps): JSX.Element {
  const element = useRef<HTMLElement>(null)
  // No dependency list: when a lost connection is back, this restores the title of the view.
  useLayoutEffect(() => {
    if (element.current?.closest('[inert]')) return
    document.title = `${isHurt ? '✕ ' : ''}${heading.replace(/\.$/, '')} · windrose`
  })
  return (
    <section ref={element} class={`answer${isHurt ? ' hurt' : isHealthy ? ' healthy' : ''}`} aria-busy={isOld}>
      <div class="wide">
        <h1 aria-live="polite">{keepUnits(heading)}</h1>
        <p class="lead">{keepUnits(lead)}</p>
        {children}
      </div>
    </section>
  )
}

/** A line must not break between a number and its unit, or within a date. */
function keepUnits(text: string): ComponentChildren {
  return text.split(/(\d+ (?:%|s\b|min\b)|\d{4}-\d\d-\d\d)/).map((part, i) =>
    i % 2 === 0 ? (
      part
    ) : (
      <span key={i} class="whole">
        {part}
      </span>
    ),
  )
}
