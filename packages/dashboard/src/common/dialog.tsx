import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useRef } from 'preact/hooks'

interface DialogProps {
  readonly title: string
  readonly onClose: () => void
  readonly children: ComponentChildren
}

/** A modal dialog; Escape closes it. The focus then returns to where it was, unless it has been put elsewhere. */
export function Dialog({ title, onClose, children }: DialogProps): JSX.Element {
  const element = useRef<HTMLDialogElement>(null)
  const id = useId()
  useEffect(() => {
    const opener = document.activeElement as HTMLElement | null
    element.current?.showModal()
    // The browser does this only for a dialog that is closed, not for one that is removed.
    return () => queueMicrotask(() => document.activeElement === document.body && opener?.focus())
  }, [])
  return (
    <dialog ref={element} onClose={onClose} aria-labelledby={id}>
      <h2 id={id}>{title}</h2>
      {children}
    </dialog>
  )
}
