import type { Headline } from '@windrose/api'
import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'

interface AnswerProps extends Headline {
  /** The actions that are offered. */
  readonly children?: ComponentChildren
}

/** The main message of a view, which is also the title of the tab. */
export function Answer({ isHurt, heading, lead, children }: AnswerProps): JSX.Element {
  const element = useRef<HTMLElement>(null)
  // No dependency list: when a lost connection is back, this restores the title of the view.
  useLayoutEffect(() => {
    if (element.current?.closest('[inert]')) return
    document.title = `${isHurt ? '✕ ' : ''}${heading.replace(/\.$/, '')} · windrose`
  })
  return (
    <section ref={element} class={isHurt ? 'answer hurt' : 'answer'}>
      <div class="wide">
        <h1 aria-live="polite">{heading}</h1>
        <p class="lead">{lead}</p>
        {children}
      </div>
    </section>
  )
}
