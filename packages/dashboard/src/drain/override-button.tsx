import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { OverrideDialog, type OverrideOptions } from './override-dialog.tsx'

interface OverrideButtonProps extends OverrideOptions {
  /** The text of the button, if its place already names the target; default: the title. */
  readonly label?: string
  readonly isLink?: boolean
}

/** Opens the preview of an override. Everybody may see that: the sign-in comes when it is confirmed. */
export function OverrideButton({ label, isLink, ...request }: OverrideButtonProps): JSX.Element {
  // The wish is copied, so that the dialog keeps its action when the health of the target changes.
  const [asked, ask] = useState<OverrideOptions>()
  return (
    <>
      <button type="button" class={isLink ? 'link' : 'main'} onClick={() => ask(request)}>
        {label ?? request.title} …
      </button>
      {asked && <OverrideDialog {...asked} onClose={() => ask(undefined)} />}
    </>
  )
}
