import { isDeepStrictEqual } from 'node:util'
import type { ServerBase } from './server.ts'

/** A value that is kept in a state file of its own. */
export interface SavedValue {
  /** What the file had at the start. It is not checked. */
  readonly loaded: unknown
  /** Writes the value if it has changed. Call it regularly, because that also repeats a write that has failed. */
  readonly save: (value: object) => void
}

/** A state file with one small `field`. It is not created for an empty value. */
export function openSavedValue(server: ServerBase, name: string, field: string): SavedValue {
  const file = server.stateFile(name)
  const loaded = file.load(server.log)?.[field]
  let saved: unknown = loaded
  let hasFailed = false
  const save = (value: object): void => {
    const isSame = saved === undefined ? Object.keys(value).length === 0 : isDeepStrictEqual(value, saved)
    if (!server.lifecycle.ownsState.current || (isSame && !hasFailed)) return
    saved = value
    hasFailed = false
    // The problem `state_not_saved` reports a bad disk.
    file
      .save(() => ({ [field]: value }))
      .catch(() => {
        hasFailed = true
      })
  }
  return { loaded, save }
}
