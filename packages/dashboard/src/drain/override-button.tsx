import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { OverrideDialog, type OverrideWish } from './override-dialog.tsx'

interface OverrideButtonProps extends OverrideWish {
  /** The text of the button, if its place already names the target; default: the title. */
  readonly label?: string
  readonly isLink?: boolean
}

/** Opens the preview of an override. Everybody may see that: the sign-in comes when it is confirmed. */
export function OverrideButton({ label, isLink, ...wish }: OverrideButtonProps): JSX.Element {
  // The wish is copied, so that the dialog keeps its action when the health of the target changes.
  const [asked, ask] = useState<OverrideWish>()
  return (
    <>
      <button type="button" class={isLink ? 'link' : 'main'} onClick={() => ask(wish)}>
        {label ?? wish.title} …
      </button>
      {asked && <OverrideDialog {...asked} onClose={() => ask(undefined)} />}
    </>
  )
}
