import { once } from 'node:events'
import { connect } from 'node:net'
import { isLoopback, type ReceiverUrl } from '@windrose/config'
import type { Disk } from '@windrose/system'
import { printableText } from '@windrose/text'
import { type Mail, NoticeRefused } from '../../core/host.ts'
import { loadAccess, Untrusted, withAuthorities } from './receiver-files.ts'

/** Hands a mail to the server of a receiver. Rejects with the reason unless the server accepts it in time. */
export async function sendMail(
  target: ReceiverUrl,
  { from, to }: Readonly<Record<'from' | 'to', string>>,
  { subject, text }: Mail,
  disk: Disk,
): Promise<void> {
  // Most servers send no mail, and need not load the library.
  const { createTransport } = await import('nodemailer')
  const access = await loadAccess(target, disk)
  const url = new URL(access.url)
  const secure = url.protocol === 'smtps:'
  const [host, port] = [url.hostname.replace(/^\[|\]$/g, ''), Number(url.port) || (secure ? 465 : 587)]
  const login = target.auth && { auth: { user: target.auth.user!, pass: access.secret! } }
  const signal = AbortSignal.timeout(TIMEOUT_MS)

  await withAuthorities(access.ca, disk, async (ca) => {
    // With its own socket, windrose resolves the name as for other receivers, and one deadline ends the whole session.
    const connection = connect({ host, port, signal })
    let isConnected = false
    try {
      await once(connection, 'connect')
      isConnected = true
      // The mail server of this machine often has a certificate that nobody can verify.
      const isLocal = isLoopback({ address: connection.remoteAddress ?? '' })
      const requireTLS = login !== undefined || access.ca !== undefined
      const tls = { secure, requireTLS, ignoreTLS: isLocal, tls: ca === undefined ? {} : { ca } }
      await createTransport({ host, port, connection, ...tls, ...login }).sendMail({
        from: { name: 'windrose', address: from },
        to: { name: '', address: to },
        subject,
        text,
        // RFC 3834: no vacation replies.
        headers: { 'Auto-Submitted': 'auto-generated' },
      })
    } catch (error) {
      if (!signal.aborted) throw explain(error as Failure, access.secret)
      if (!secure && isConnected && connection.bytesRead === 0)
        throw new Error(`no greeting within ${TIMEOUT_MS / 1000} s: if this port begins with TLS, use smtps://`)
      throw new Error(`no response within ${TIMEOUT_MS / 1000} s`)
    } finally {
      connection.destroy()
    }
  })
}

interface Failure extends NodeJS.ErrnoException {
  readonly command?: string
  readonly response?: string
  readonly responseCode?: number
}

function explain(
  { message, code = '', command = '', response, responseCode }: Failure,
  secret: string | undefined,
): Error {
  const show = (text: string): string => printableText(secret ? text.replaceAll(secret, '***') : text, 200)
  if (command === 'STARTTLS' && response !== undefined)
    return new NoticeRefused('the mail server refuses STARTTLS, which "auth" and "ca_file" need', show(response))
  // A server may quote the login, which has the password in base64.
  if (code === 'EAUTH')
    return new NoticeRefused(
      `the mail server refuses the login (${responseCode})`,
      show((response ?? '').replace(/[\w+/]{16,}=*/g, '***')),
    )
  if (responseCode !== undefined)
    return new NoticeRefused(`SMTP reply ${responseCode} to ${command}`, show(response ?? ''))
  if (UNTRUSTED.test(message)) return new Untrusted(show(message))
  if (/wrong version number/.test(message)) return new Error('this port does not begin with TLS: use smtp://')
  return new Error(show(message) || code)
}

/** Some mail servers wait for seconds before they greet. The next name server takes over after 30 s. */
const TIMEOUT_MS = 20_000
/** The library replaces the codes of OpenSSL, but keeps its words. */
const UNTRUSTED = /self.signed certificate|unable to (get (local )?issuer|verify the first) certificate/
