import { hourMinute } from '@windrose/api'
import type { JSX } from 'preact'
import { OverrideButton } from './override-button.tsx'

interface DrainActionsProps {
  readonly target: string
  /** The action with its target: `Drain api at Frankfurt`. */
  readonly title: string
  /** When the other sites will have room, in epoch milliseconds; undefined if they have room now, or if it is unknown. */
  readonly fitsAt: number | undefined
}

/** Buttons to drain now, or at a time when the other sites have room. */
export function DrainActions({ target, title, fitsAt }: DrainActionsProps): JSX.Element {
  const request = { target, title, action: 'drain' } as const
  return (
    <div class="actions">
      {fitsAt === undefined ? (
        <OverrideButton {...request} />
      ) : (
        <>
          <OverrideButton {...request} from={fitsAt} label={`${title} at ${hourMinute(fitsAt, 60_000)} UTC`} />
          <OverrideButton {...request} isLink label="Drain now anyway" />
        </>
      )}
      <span class="faint">You can undo a drain at any time.</span>
    </div>
  )
}
