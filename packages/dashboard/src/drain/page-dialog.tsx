import { type ComponentChildren, type Context, createContext, type JSX } from 'preact'
import { useContext, useEffect, useState } from 'preact/hooks'
import { useRoute } from '../route.ts'

type ShowDialog = (dialog: JSX.Element | undefined) => void

const ShowDialogContext: Context<ShowDialog> = createContext<ShowDialog>(() => {})

/**
 * Holds the open dialog of a change. A sign-in or a new status may remove the button that opened it, and the dialog must still show
 * what became of the change. Only another view closes it.
 */
export function DialogHolder({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const [dialog, show] = useState<JSX.Element>()
  useEffect(() => show(undefined), [useRoute().view])
  return (
    <ShowDialogContext value={show}>
      {children}
      {dialog}
    </ShowDialogContext>
  )
}

/** The function that opens a dialog, or closes it with undefined. */
export function useShowDialog(): ShowDialog {
  return useContext(ShowDialogContext)
}

/** Moves the focus to the view, whose headline tells the result of a change. The button that began the change is about to go. */
export function focusResult(): void {
  // The view is inert until the dialog has been removed.
  requestAnimationFrame(() => document.querySelector('main')?.focus({ preventScroll: true }))
}
