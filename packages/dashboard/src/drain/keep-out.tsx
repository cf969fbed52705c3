import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { useSession } from '../client/session.ts'
import { linkTo } from '../route.ts'
import { OverrideDialog } from './override-dialog.tsx'

interface KeepOutProps {
  readonly site: string
  readonly title: string
  /** A service that has lost the site. */
  readonly service: string | undefined
}

/** Offers to drain a site that is down, because it may come back by itself and fail again. */
export function KeepOut({ site, title, service }: KeepOutProps): JSX.Element {
  const { operate } = useSession()
  const [isAsking, setAsking] = useState(false)
  return (
    <div class="actions">
      <button type="button" class="main" onClick={() => operate(() => setAsking(true))}>
        Keep {title} out …
      </button>
      <span class="faint">Otherwise it returns when its checks are good.</span>
      {service !== undefined && <a href={linkTo('service', { name: service })}>Why it is down</a>}
      {isAsking && <OverrideDialog target={`site:${site}`} action="drain" onClose={() => setAsking(false)} />}
    </div>
  )
}
