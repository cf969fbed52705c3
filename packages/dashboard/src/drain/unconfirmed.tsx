import type { StatusBody } from '@windrose/api'
import { describeUnconfirmed } from '@windrose/messages'
import type { JSX } from 'preact'
import { ApiRefusal } from '../client/api.ts'

/** Whether the server may have carried out a request that has failed. Only a refusal of its own shows that it has not. */
export function isUnknownOutcome(error: Error): boolean {
  return !(error instanceof ApiRefusal) || error.status < 400 || error.status >= 500
}

/** Names the servers that lack an override or its end. Every view has it, because an override that has ended is in no list. */
export function UnconfirmedChanges({ status }: { readonly status: StatusBody }): JSX.Element | null {
  const sentences = describeUnconfirmed(status)
  if (sentences.length === 0) return null
  return (
    <div class="wide unconfirmed" role="status">
      {sentences.map((text) => (
        <p key={text} class="harm">
          {text}
        </p>
      ))}
    </div>
  )
}
