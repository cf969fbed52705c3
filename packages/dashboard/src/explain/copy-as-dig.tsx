import type { ExplanationBody, StatusBody } from '@windrose/api'
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'

interface CopyAsDigProps {
  readonly question: ExplanationBody['question']
  readonly listen: StatusBody['listen']
}

/** Copies the command that asks this server the same question. */
export function CopyAsDig({ question: { name, type, client }, listen }: CopyAsDigProps): JSX.Element {
  const [isCopied, setCopied] = useState(false)
  const host = location.hostname.replace(/[[\]]/g, '')
  const port = /\d+$/.exec(listen[0] ?? '')?.[0] ?? '53'
  const command = `dig @${host} -p ${port} ${name} ${type}${client === undefined ? '' : ` +subnet=${client}`}`
  const copy = (): void => void navigator.clipboard.writeText(command).then(() => setCopied(true))
  return (
    <button type="button" class="link" title={command} onClick={copy}>
      {isCopied ? 'Copied' : 'Copy as dig'}
    </button>
  )
}
