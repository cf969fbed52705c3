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
  // The options are copied, so that the dialog keeps its action when the health of the target changes.
  const [opened, setOpened] = useState<OverrideOptions>()
  return (
    <>
      <button type="button" class={isLink ? 'link' : 'main'} onClick={() => setOpened(request)}>
        {label ?? request.title} …
      </button>
      {opened && <OverrideDialog {...opened} onClose={() => setOpened(undefined)} />}
    </>
  )
}
