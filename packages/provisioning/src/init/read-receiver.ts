import { CommandFailure, ExitCode } from '@windrose/terminal'
import type { Receiver } from '../folder/derived/derive-receivers.ts'
import { invalid } from '../folder/read-answers.ts'

/** Where pages go. */
export interface GivenReceiver {
  /** Its entry of `notify`. */
  readonly entry: Receiver
  /** The file that the entry names, and its content. The user must be asked for a password. */
  readonly secret?: { readonly file: string; readonly text: string } | { readonly file: string; readonly user: string }
  /** What was guessed, in a sentence. */
  readonly assumption?: string
}

const LENGTH_MAX = 1000

/** Reads `slack=URL`, or `email=ADDRESS` with its mail server and sender. An error does not repeat a URL, which may be a secret. */
export function readReceiver(text: string, smtp?: string, sender?: string): GivenReceiver {
  if (isEmail(text)) return readEmail(readMailbox(text), smtp, sender)
  refuseMailOptions(smtp, sender)
  const [, format, url = ''] = /^(alertmanager|slack|json)=(https?:\/\/\S+)$/.exec(text) ?? []
  if (format === undefined || url.length > LENGTH_MAX || !URL.canParse(url))
    throw usage(
      `invalid receiver of pages: expected email=ADDRESS, or alertmanager=URL, slack=URL or json=URL, with an HTTP or HTTPS URL of at most ${LENGTH_MAX} characters`,
    )
  const file = 'notify.url'
  return { entry: { url_file: file, format }, secret: { file, text: url } }
}

/** Throws a usage error if an option for email is given. */
export function refuseMailOptions(smtp: string | undefined, sender: string | undefined): void {
  if (smtp !== undefined) throw usage('--smtp needs --notify email=ADDRESS')
  if (sender !== undefined) throw usage('--mail-from needs --notify email=ADDRESS')
}

/** Whether a value of `--notify` names an email receiver. */
export function isEmail(text: string): boolean {
  return text.startsWith('email=')
}

/** Returns the address of `email=ADDRESS`. */
export function readMailbox(text: string): string {
  const address = text.slice('email='.length)
  if (isMailbox(address)) return address
  throw invalid('email address', address, 'expected one address, such as me@example.net')
}

function isMailbox(text: string): boolean {
  return text.length <= 254 && /^[\w.+-]+@[a-z\d-]+(\.[a-z\d-]+)*$/i.test(text)
}

function readEmail(to: string, smtp: string | undefined, sender: string | undefined): GivenReceiver {
  if (smtp === undefined) throw usage('email needs a mail server: add --smtp smtp://USER@HOST')
  const [, scheme, user, host] = /^(smtps?):\/\/(?:([!-~]+)@)?([a-z\d.-]+(?::\d{1,5})?)\/?$/i.exec(smtp) ?? []
  if (host === undefined || smtp.length > LENGTH_MAX)
    throw usage('invalid mail server: expected smtp://USER@HOST for port 587, or smtps://USER@HOST for port 465')
  if (user?.includes(':')) throw usage('the mail server has a password: leave it out, and this command asks for it')
  if (sender !== undefined && !isMailbox(sender))
    throw invalid('sender', sender, 'expected one address, such as windrose@example.net')
  // Providers of mailboxes refuse another sender than the account.
  const from = sender ?? (user !== undefined && isMailbox(user) ? user : to)
  const guess = sender === undefined && {
    assumption: `the mail server lets you send from ${from}; if not, give --mail-from another sender`,
  }
  const entry = { format: 'email', url: `${scheme!.toLowerCase()}://${host}`, from, to }
  if (user === undefined) return { entry, ...guess }
  const file = 'mail.password'
  return { entry: { ...entry, auth: { user, password_file: file } }, secret: { file, user }, ...guess }
}

function usage(message: string): CommandFailure {
  return new CommandFailure(message, ExitCode.usage)
}
