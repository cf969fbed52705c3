import type { JSX, TargetedKeyboardEvent } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { useResponse } from './client/use-response.ts'
import { listHits, readSearch } from './search-hits.ts'

/**
 * Lists results while the user types. The key `/` moves the focus here, the arrow keys move it through the results, and Enter opens
 * the first one. The style sheet hides the results while the focus is elsewhere.
 */
export function Search(): JSX.Element {
  const input = useRef<HTMLInputElement>(null)
  const [typed, setTyped] = useState('')
  const [isSubmitted, setSubmitted] = useState(false)
  const text = readSearch(typed)
  const { body, error } = useResponse('GET /api/v1/find', text === '' ? undefined : { text })
  const { body: past } = useResponse('GET /api/v1/incidents', text === '' ? undefined : { limit: 100 })
  const { hits, hasMore } = text === '' ? { hits: [], hasMore: false } : listHits(text, body, past?.incidents ?? [])
  const type = (next: string): void => {
    setTyped(next)
    setSubmitted(false)
  }
  const go = (link: string): void => {
    location.hash = link
    type('')
    document.querySelector('main')?.focus({ preventScroll: true })
  }
  useEffect(() => {
    const focus = (event: KeyboardEvent): void => {
      if (event.key !== '/' || event.ctrlKey || event.metaKey || isTyping(event.target)) return
      event.preventDefault()
      input.current?.focus()
      input.current?.select()
    }
    const close = (): void => input.current?.blur()
    addEventListener('keydown', focus)
    addEventListener('popstate', close)
    return () => {
      removeEventListener('keydown', focus)
      removeEventListener('popstate', close)
    }
  }, [])
  // Enter may come before the results.
  useEffect(() => {
    if (isSubmitted && (body ?? error) !== undefined && hits[0] !== undefined) go(hits[0].link)
  }, [isSubmitted, body, error, past])
  const onKeyDown = (event: TargetedKeyboardEvent<HTMLFormElement>): void => {
    if (event.key === 'Escape') {
      type('')
      input.current?.focus()
    }
    const step = STEPS[event.key]
    if (step === undefined) return
    event.preventDefault()
    const stops = [...event.currentTarget.querySelectorAll<HTMLElement>('input, a')]
    stops.at((stops.indexOf(event.target as HTMLElement) + step) % stops.length)?.focus()
  }
  const empty = error === undefined ? (body === undefined ? 'Searching …' : 'No matches.') : `Search failed: ${error}.`
  return (
    <search class="find">
      <form
        onSubmit={(event) => {
          event.preventDefault()
          setSubmitted(true)
        }}
        onKeyDown={onKeyDown}
      >
        <input
          ref={input}
          type="search"
          placeholder="Search"
          aria-label="Find a site, a service, a name, an address, a country or an incident"
          aria-keyshortcuts="/"
          maxLength={253}
          value={typed}
          onInput={(event) => type(event.currentTarget.value)}
          onBlur={() => setSubmitted(false)}
        />
        {text !== '' && (
          // Safari gives no focus to a link that is clicked, so the list would be hidden before the click ends.
          <ul aria-label="Results" onMouseDown={(event) => event.preventDefault()}>
            {hits.map(({ kind, text: shown, link }) => (
              <li key={link}>
                <a href={link} onClick={() => go(link)}>
                  <small>{kind}</small>
                  {shown}
                </a>
              </li>
            ))}
            {hasMore && <li class="faint">There are more matches: keep typing.</li>}
            {(hits.length === 0 || error !== undefined) && <li class="faint">{empty}</li>}
          </ul>
        )}
      </form>
    </search>
  )
}

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 }

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && /^(?:INPUT|SELECT|TEXTAREA)$/.test(target.tagName)
}
