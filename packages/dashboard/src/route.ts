import { useEffect, useState } from 'preact/hooks'

/** The view and its parameters in the URL: `#explain?name=www.example.com`. */
export interface PageRoute {
  readonly view: string
  readonly asked: URLSearchParams
}

/** The present route; it follows the back and forward buttons. */
export function useRoute(): PageRoute {
  const [hash, setHash] = useState(location.hash)
  useEffect(() => {
    const follow = (): void => setHash(location.hash)
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [])
  return readRoute(hash)
}

function readRoute(hash: string): PageRoute {
  const [view = '', query = ''] = hash.slice(1).split('?')
  return { view, asked: new URLSearchParams(query) }
}

/** The URL of a view; parameters without a value are left out. It keeps the chosen team, unless `asked` has another. */
export function linkTo(view: string, asked: Readonly<Record<string, string>> = {}): string {
  const team = readRoute(location.hash).asked.get('team') ?? ''
  const query = new URLSearchParams(Object.entries({ team, ...asked }).filter(([, value]) => value !== ''))
  return `#${view}${query.size === 0 ? '' : `?${query}`}`
}
