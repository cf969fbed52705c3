import type { SessionBody } from '@windrose/api'
import { type Context, createContext } from 'preact'
import { useCallback, useContext, useEffect, useMemo, useState } from 'preact/hooks'
import { api } from './api.ts'

/** The user of the page, and what they may do. */
export interface Session {
  /** Undefined until the server has answered. */
  readonly known: SessionBody | undefined
  /** Asks the server again, because sessions end and tokens are revoked. */
  readonly refresh: () => void
  /** Throws a Refused if the token is wrong. */
  readonly signIn: (token: string) => Promise<void>
  readonly signOut: () => Promise<void>
  /** Runs an action that needs the role `operate`. A user without it has to sign in first. */
  readonly operate: (act: () => void) => void
  /** The action that waits for the sign-in. */
  readonly waiting: { readonly act: () => void } | undefined
  readonly cancel: () => void
}

/** Used once, for the whole page; components use `useSession`. */
export function useOwnSession(): Session {
  const [known, setKnown] = useState<SessionBody>()
  const [waiting, setWaiting] = useState<Session['waiting']>()
  const refresh = useCallback(() => void api.call('GET /api/v1/session').then(setKnown, () => {}), [])
  useEffect(refresh, [])
  return useMemo(
    () => ({
      known,
      refresh,
      signIn: async (token) => {
        const next = await api.call('POST /api/v1/session', {}, { token })
        setKnown(next)
        if (!mayOperate(next)) return
        setWaiting(undefined)
        waiting?.act()
      },
      signOut: async () => {
        await api.call('DELETE /api/v1/session')
        refresh()
      },
      operate: (act) => (mayOperate(known) ? act() : setWaiting({ act })),
      waiting,
      cancel: () => setWaiting(undefined),
    }),
    [known, waiting],
  )
}

export const SessionContext: Context<Session | undefined> = createContext<Session | undefined>(undefined)

export function useSession(): Session {
  return useContext(SessionContext)!
}

function mayOperate(known: SessionBody | undefined): boolean {
  return known?.role === 'operate' || known?.role === 'administer'
}
