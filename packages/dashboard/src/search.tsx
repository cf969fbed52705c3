import type { FoundBody } from '@windrose/api'
import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { useResponse } from './client/use-response.ts'
import { linkTo } from './route.ts'

/** A search result. */
interface Hit {
  readonly kind: string
  readonly text: string
  readonly link: string
}

/**
 * Finds sites, services, names and endpoints while the user types. For an address it also offers to explain its answer. The key
 * `/` moves the focus here.
 */
export function Search(): JSX.Element {
  const input = useRef<HTMLInputElement>(null)
  const [typed, setText] = useState('')
  const text = typed.trim()
  const { body, error } = useResponse('GET /api/v1/find', text === '' ? undefined : { text })
  useEffect(() => {
    const focus = (event: KeyboardEvent): void => {
      if (event.key !== '/' || event.ctrlKey || event.metaKey || isTyping(event.target)) return
      event.preventDefault()
      input.current?.focus()
    }
    addEventListener('keydown', focus)
    return () => removeEventListener('keydown', focus)
  }, [])
  const hits = text === '' ? [] : listHits(text, body)
  const go = (link: string): void => {
    location.hash = link
    setText('')
    input.current?.blur()
  }
  return (
    <search class="find">
      <form
        onSubmit={(event) => {
          event.preventDefault()
          if (hits[0] !== undefined) go(hits[0].link)
        }}
        onKeyDown={({ key }) => key === 'Escape' && setText('')}
      >
        <input
          ref={input}
          type="search"
          placeholder="Search"
          aria-label="Find a site, a service, a name or an address"
          aria-keyshortcuts="/"
          maxLength={253}
          value={typed}
          onInput={(event) => setText(event.currentTarget.value)}
        />
        {text !== '' && (
          <ul aria-label="Results">
            {hits.map(({ kind, text: shown, link }) => (
              <li key={link}>
                <a href={link} onClick={() => go(link)}>
                  <small>{kind}</small>
                  {shown}
                </a>
              </li>
            ))}
            {hits.length === 0 && (
              <li class="faint">
                {error === undefined
                  ? body === undefined
                    ? 'Searching …'
                    : 'No matches.'
                  : `Search failed: ${error}.`}
              </li>
            )}
          </ul>
        )}
      </form>
    </search>
  )
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && /^(?:INPUT|SELECT|TEXTAREA)$/.test(target.tagName)
}

function listHits(text: string, found: FoundBody | undefined): readonly Hit[] {
  const isAddress = /^(?:\d+(?:\.\d+){3}|[\da-f]*:[\da-f:.]+)(?:\/\d+)?$/i.test(text)
  const isCode = /^[\da-z]{4}(?:-[\da-z]{3,4}){2,4}$/i.test(text)
  return [
    ...(isAddress || isCode
      ? [
          {
            kind: isCode ? 'code' : 'client',
            text: `Explain the answer for ${isCode ? text.toUpperCase() : text}`,
            link: linkTo('explain', { client: text }),
          },
        ]
      : []),
    ...(found?.sites ?? []).map((site) => ({ kind: 'site', text: site, link: linkTo('drain', { site }) })),
    ...(found?.services ?? []).map((one) => ({ kind: 'service', text: one, link: linkTo('service', { name: one }) })),
    ...(found?.names ?? []).map((one) => ({
      kind: 'name',
      text: one.name.replace(/\.$/, ''),
      link: linkTo('explain', { name: one.name }),
    })),
    ...(found?.endpoints ?? []).map(({ id, verdict, isDown, isPassive }) => ({
      kind: 'endpoint',
      text: `${id}, ${isPassive ? 'passive' : isDown ? 'down' : verdict}`,
      link: linkTo('service', { name: id.split('/')[0]!, endpoint: id }),
    })),
  ]
}
