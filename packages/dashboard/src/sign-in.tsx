import type { JSX, TargetedSubmitEvent } from 'preact'
import { useState } from 'preact/hooks'
import { Answer } from './client/answer.tsx'
import { useSession } from './client/session.ts'
import { Dialog } from './common/dialog.tsx'

/** Replaces the view if reading needs a role. */
export function SignInView(): JSX.Element {
  return (
    <>
      <Answer
        isHurt={false}
        heading="Sign in to see how users are."
        lead="Ask the people who run this server for a token."
      />
      <div class="wide">
        <SignInForm />
      </div>
    </>
  )
}

/** Asks for a sign-in before an action that the present user may not run. */
export function SignInDialog({ tokenFile }: TokenFileProps): JSX.Element {
  const { known, cancel } = useSession()
  const who = known?.user ? `${known.user} may only read.` : 'Without signing in, this page only reads.'
  return (
    <Dialog title="Sign in to change something" onClose={cancel}>
      <p>{who} Changes need a token with the role operate.</p>
      <SignInForm onCancel={cancel} tokenFile={tokenFile} />
    </Dialog>
  )
}

interface TokenFileProps {
  /** The path of the server's own token, for users who can read it. */
  readonly tokenFile?: string | undefined
}

function SignInForm({ onCancel, tokenFile }: TokenFileProps & { readonly onCancel?: () => void }): JSX.Element {
  const { signIn } = useSession()
  const [error, setError] = useState<string>()
  const send = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const token = String(new FormData(event.currentTarget).get('token')).trim()
    signIn(token).catch(({ message }: Error) => setError(message))
  }
  return (
    <form class="form" onSubmit={send}>
      <label>
        Token
        <input name="token" type="password" autoComplete="current-password" required />
      </label>
      {error !== undefined && (
        <p class="harm" role="alert">
          Not signed in: {error}.
        </p>
      )}
      <p class="note">
        To make a token: <span class="mono">windrose keys token NAME --role operate</span>
        {tokenFile !== undefined && (
          <>
            . This server's own is in <span class="mono">{tokenFile}</span>
          </>
        )}
      </p>
      <div class="actions">
        <button type="submit" class="main">
          Sign in
        </button>
        {onCancel && (
          <button type="button" onClick={onCancel}>
            Cancel
          </button>
        )}
      </div>
    </form>
  )
}

/** Shows the present user at the bottom of the page. */
export function WhoIsIt(): JSX.Element {
  const { known, operate, signOut } = useSession()
  if (known?.user == null) {
    return (
      <span>
        Not signed in{' '}
        <button type="button" class="link" onClick={() => operate(() => {})}>
          Sign in
        </button>
      </span>
    )
  }
  return (
    <span>
      Signed in as {known.user}, role {known.role}{' '}
      {known.by === 'session' && (
        <button type="button" class="link" onClick={signOut}>
          Sign out
        </button>
      )}
    </span>
  )
}
