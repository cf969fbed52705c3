import type { JSX, TargetedSubmitEvent } from 'preact'
import { useState } from 'preact/hooks'
import { useSession } from './client/session.ts'
import { Dialog } from './common/dialog.tsx'
import { MainMessage } from './common/main-message.tsx'

/** Replaces the view until the user may read. */
export function SignInView(): JSX.Element {
  return (
    <>
      <MainMessage
        isHurt={false}
        heading="Sign in to see the dashboard."
        lead="Ask an administrator of this server for a token."
      />
      <div class="wide">
        <SignInForm />
      </div>
    </>
  )
}

/** Asks for a sign-in after the end of a session, and before an action that the present user may not run. */
export function SignInDialog({ tokenFile }: TokenFileProps): JSX.Element {
  const { known, ended, waiting, cancel } = useSession()
  const who = known?.user ? `${known.user} has read-only access.` : 'You have read-only access.'
  return (
    <Dialog title={ended === null ? 'Sign in to make changes' : 'Your session has ended'} onClose={cancel}>
      {ended === null && <p>{who} Changes need a token with the role operate.</p>}
      {ended === 'session' && <p>Sign in again to continue.{waiting && ' Nothing has been changed yet.'}</p>}
      {ended === 'proxy' ? <ProxySignIn /> : <SignInForm onCancel={cancel} tokenFile={tokenFile} />}
    </Dialog>
  )
}

/** A proxy leads to its sign-in only when a whole page is loaded. */
function ProxySignIn(): JSX.Element {
  return (
    <div class="form">
      <p>The proxy in front of this server needs a new sign-in.</p>
      <div class="actions">
        <button type="button" class="main" onClick={() => location.reload()}>
          Reload and sign in
        </button>
      </div>
    </div>
  )
}

interface TokenFileProps {
  /** The path of the server's own token. It comes with the status, so a stranger does not learn it. */
  readonly tokenFile?: string | undefined
}

interface SignInFormProps extends TokenFileProps {
  readonly onCancel?: () => void
}

function SignInForm({ onCancel, tokenFile }: SignInFormProps): JSX.Element {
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
          Sign-in failed: {error}.
        </p>
      )}
      <p class="note">
        {tokenFile === undefined ? (
          <>
            If you run this server, find the line "dashboard at" in the log of <span class="mono">windrose serve</span>.
            It names the file with the server's own token.
          </>
        ) : (
          <>
            If you run this server, use its own token in <span class="mono">{tokenFile}</span>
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

/** Shows the present user in the bar on top. */
export function CurrentUser(): JSX.Element {
  const { known, operate } = useSession()
  if (known?.user == null) {
    return (
      <button type="button" class="who" onClick={() => operate(() => {})}>
        Sign in
      </button>
    )
  }
  return (
    <span class="who">
      <b title={`Role: ${known.role}`}>{known.user}</b> {known.by === 'session' && <SignOutButton />}
    </span>
  )
}

/** A failure gets a dialog, because the user may be about to leave a shared computer. */
function SignOutButton(): JSX.Element {
  const { signOut } = useSession()
  const [error, setError] = useState<string>()
  const close = (): void => setError(undefined)
  const send = (): void => {
    close()
    signOut().catch(({ message }: Error) => setError(message))
  }
  return (
    <>
      <button type="button" class="link" onClick={send}>
        Sign out
      </button>
      {error !== undefined && (
        <Dialog title="You are still signed in" onClose={close}>
          <div class="form">
            <p class="harm" role="alert">
              Sign-out failed: {error}.
            </p>
            <div class="actions">
              <button type="button" class="main" onClick={send}>
                Try again
              </button>
              <button type="button" onClick={close}>
                Cancel
              </button>
            </div>
          </div>
        </Dialog>
      )}
    </>
  )
}
