import type { JSX } from 'preact'
import { linkTo } from '../route.ts'
import { OverrideButton } from './override-button.tsx'

interface KeepOutProps {
  readonly site: string
  readonly title: string
  /** A service that has lost the site. */
  readonly service: string | undefined
}

/** Offers to drain a site that is down, because it may come back by itself and fail again. */
export function KeepOut({ site, title, service }: KeepOutProps): JSX.Element {
  return (
    <div class="actions">
      <OverrideButton target={`site:${site}`} action="drain" title={`Drain all services at ${title}`} />
      {service !== undefined && <a href={linkTo('service', { name: service })}>Show health checks</a>}
      <span class="faint">Without a drain, it gets traffic again when its checks pass.</span>
    </div>
  )
}
