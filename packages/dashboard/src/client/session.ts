import type { SessionBody } from '@windrose/api'
import { type Context, createContext } from 'preact'
import { useCallback, useContext, useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { ApiRefusal, api, onSignedOut } from './api.ts'

/** The user of the page, and what they may do. */
export interface Session {
  /** Undefined until the server has answered. */
  readonly known: SessionBody | undefined
  /** How the user was signed in, if that has ended without a click on "Sign out". */
  readonly ended: SessionBody['by']
  /** Whether the user may read. With `ended` the page keeps its view, so that a form is still filled in after the new sign-in. */
  readonly access: 'open' | 'ended' | 'none'
  /** Asks the server again, because sessions end and tokens are revoked. */
  readonly refresh: () => void
  /** Throws an ApiRefusal if the token is wrong. */
  readonly signIn: (token: string) => Promise<void>
  /** Throws an ApiRefusal if the server has not ended the session. */
  readonly signOut: () => Promise<void>
  /** Runs an action that needs the role `operate`. A user without it has to sign in first. */
  readonly operate: (act: () => void) => void
  /** The action that waits for the sign-in. */
  readonly waiting: { readonly act: () => void; readonly onCancel?: () => void } | undefined
  /** The user does not want to sign in. */
  readonly cancel: () => void
}

/** Where everybody may read, the stream of events outlasts a session. So the page has to ask. */
const REFRESH_MS = 5000
const SIGN_OUT_MS = 10_000
const NOBODY: SessionBody = { user: null, role: null, by: null }

/** Keeps the session of the whole page. It is used once; components use `useSession`. */
export function useOwnSession(): Session {
  const [{ known, ended }, setUser] = useState<Pick<Session, 'known' | 'ended'>>({ known: undefined, ended: null })
  const [waiting, setWaiting] = useState<Session['waiting']>()
  const asking = useRef<AbortController | undefined>(undefined)
  const isSigningOut = useRef(false)
  const refresh = useCallback(() => {
    // The events may be refused before the sign-out has its response, and that must not look like a session that has run out.
    if (isSigningOut.current) return
    asking.current?.abort()
    asking.current = new AbortController()
    fetchSession(asking.current.signal).then(
      (next) => setUser((old) => ({ known: next, ended: next.by === null ? (old.known?.by ?? old.ended) : null })),
      () => {},
    )
  }, [])
  useEffect(() => {
    refresh()
    const timer = setInterval(refresh, REFRESH_MS)
    onSignedOut(() => {
      refresh()
      return new Promise((resolve) => setWaiting({ act: () => resolve(true), onCancel: () => resolve(false) }))
    })
    return () => clearInterval(timer)
  }, [])
  const dropWaiting = (): void => {
    waiting?.onCancel?.()
    setWaiting(undefined)
  }
  // A sign-in in another tab must not run an action that was confirmed here long ago.
  useEffect(() => {
    if (mayOperate(known)) dropWaiting()
  }, [mayOperate(known)])
  return useMemo(
    () => ({
      known,
      ended,
      access: known?.role !== null ? 'open' : ended === null ? 'none' : 'ended',
      refresh,
      signIn: async (token) => {
        // The map that index.html has preloaded was refused, and the browser would give that refusal to the first view.
        if (known?.role === null) await api.call('GET /api/v1/clients', {}).catch(() => {})
        const next = await api.call('POST /api/v1/session', {}, { token })
        // A question that is on its way has the old cookie.
        asking.current?.abort()
        setUser({ known: next, ended: null })
        if (!mayOperate(next)) return
        setWaiting(undefined)
        waiting?.act()
      },
      signOut: async () => {
        asking.current?.abort()
        isSigningOut.current = true
        await api.call('DELETE /api/v1/session', {}, { signal: AbortSignal.timeout(SIGN_OUT_MS) }).finally(() => {
          isSigningOut.current = false
        })
        setUser({ known: known && { ...known, by: null }, ended: null })
        refresh()
      },
      operate: (act) => (mayOperate(known) ? act() : setWaiting({ act })),
      waiting,
      cancel: () => {
        dropWaiting()
        setUser({ known, ended: null })
      },
    }),
    [known, ended, waiting],
  )
}

/** The server answers this question for everybody, so a refusal comes from a proxy whose own session has ended. */
async function fetchSession(signal: AbortSignal): Promise<SessionBody> {
  try {
    return await api.call('GET /api/v1/session', {}, { signal })
  } catch (error) {
    if (error instanceof ApiRefusal && (error.status === 401 || error.status === 403)) return NOBODY
    throw error
  }
}

/** Gives components the session of the page. */
export const PageSessionContext: Context<Session | undefined> = createContext<Session | undefined>(undefined)

/** The session of the page. */
export function useSession(): Session {
  return useContext(PageSessionContext)!
}

function mayOperate(known: SessionBody | undefined): boolean {
  return known?.role === 'operate' || known?.role === 'administer'
}
