import { type StatusBody, targetName } from '@windrose/api'
import { printList } from '@windrose/text'
import type { JSX } from 'preact'
import { Refused } from '../client/api.ts'

/** Whether the server may have carried out a request that has failed. Only a refusal of its own shows that it has not. */
export function isUnknownOutcome(error: Error): boolean {
  return !(error instanceof Refused) || error.status < 400 || error.status >= 500
}

/** Names the servers that lack an override or its end. Every view has it, because an override that has ended is in no list. */
export function Unconfirmed({ status }: { readonly status: StatusBody }): JSX.Element | null {
  const { unconfirmed = [] } = status
  const keyOf = ({ action, isEnded, missing }: (typeof unconfirmed)[number]): string =>
    `${action === 'drain'} ${isEnded} ${missing}`
  const groups = new Set(unconfirmed.map(keyOf))
  if (groups.size === 0) return null
  return (
    <div class="wide unconfirmed" role="status">
      {[...groups].map((key) => {
        const some = unconfirmed.filter((one) => keyOf(one) === key)
        const { action, isEnded, missing } = some[0]!
        const targets = printList([...new Set(some.map(({ target }) => targetName(target)))])
        const what = `${action === 'drain' ? 'drain' : 'override'} of ${targets}`
        const advice = action === 'drain' ? `Clients may still get ${targets}, so do not shut it down.` : ''
        return (
          <p key={key} class="harm">
            The {isEnded && 'end of the '}
            {what} has not reached {printList(missing)}. {isEnded ? 'It may still apply there.' : advice}
          </p>
        )
      })}
    </div>
  )
}
