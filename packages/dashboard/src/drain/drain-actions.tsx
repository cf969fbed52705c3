import { hourMinute } from '@windrose/api'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { useSession } from '../client/session.ts'
import { OverrideDialog } from './override-dialog.tsx'

interface DrainActionsProps {
  readonly site: string
  readonly title: string
  /** When the other sites will have room, in epoch milliseconds; undefined if they have room now, or if it is unknown. */
  readonly fitsAt: number | undefined
}

/** Buttons to drain a site now, or at a time when the others have room. */
export function DrainActions({ site, title, fitsAt }: DrainActionsProps): JSX.Element {
  const { operate } = useSession()
  const [asking, ask] = useState<{ readonly from: number | undefined }>()
  const start = (from?: number) => (): void => operate(() => ask({ from }))
  return (
    <div class="actions">
      {fitsAt === undefined ? (
        <button type="button" class="main" onClick={start()}>
          Drain {title} …
        </button>
      ) : (
        <>
          <button type="button" class="main" onClick={start(fitsAt)}>
            Drain {title} at {hourMinute(fitsAt, 60_000)} …
          </button>
          <button type="button" class="link" onClick={start()}>
            Drain now anyway …
          </button>
        </>
      )}
      <span class="faint">It ends by itself, and can be undone at any time.</span>
      {asking && (
        <OverrideDialog target={`site:${site}`} action="drain" from={asking.from} onClose={() => ask(undefined)} />
      )}
    </div>
  )
}
