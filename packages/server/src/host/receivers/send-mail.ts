import { once } from 'node:events'
import { connect, isIP, type Socket } from 'node:net'
import { hostname } from 'node:os'
import type { ReceiverUrl } from '@windrose/config'
import { MAIL_MS_MAX, type Mail, NotificationRefused } from '@windrose/core'
import { isLoopback } from '@windrose/ip'
import { allowDistantHosts, type Disk, describeConnectionError } from '@windrose/system'
import { printableText } from '@windrose/text'
import { loadAccess, UntrustedCertificate, withAuthorities } from './receiver-files.ts'

interface MailOptions {
  readonly disk: Disk
  /** Gives the mail up. */
  readonly signal?: AbortSignal | undefined
  readonly limits?: typeof LIMITS
}

/** Hands a mail to the server of a receiver. Rejects with the reason unless the server accepts it in time. */
export async function sendMail(
  target: ReceiverUrl,
  { from, to }: Readonly<Record<'from' | 'to', string>>,
  { id, subject, text }: Mail,
  { disk, signal: cancel, limits = LIMITS }: MailOptions,
): Promise<void> {
  // Most servers send no mail, and need not load the library.
  const { createTransport } = await import('nodemailer')
  const access = await loadAccess(target, disk)
  const url = new URL(access.url)
  const secure = url.protocol === 'smtps:'
  const host = url.hostname.replace(/^\[|\]$/g, '')
  const port = Number(url.port) || (secure ? 465 : 587)
  const login = target.auth && { auth: { user: target.auth.user!, pass: access.secret! } }
  const domain = from.slice(from.lastIndexOf('@') + 1)
  const timeout = AbortSignal.timeout(limits.wholeMs)
  const signal = cancel === undefined ? timeout : AbortSignal.any([cancel, timeout])
  const times = { connectionTimeout: limits.wholeMs, greetingTimeout: limits.greetingMs, socketTimeout: limits.replyMs }

  await withAuthorities(access.ca, async (ca) => {
    // With its own socket, windrose resolves the name as for other receivers, and can end the session at any step.
    const connection = await openConnection(host, port, signal, limits.connectMs)
    try {
      // The mail server of this machine often has a certificate that nobody can verify.
      const isLocal = isLoopback({ address: connection.remoteAddress ?? '' })
      const requireTLS = login !== undefined || access.ca !== undefined
      const tls = { secure, requireTLS, ignoreTLS: isLocal, tls: ca === undefined ? {} : { ca } }
      const name = chooseGreeting(hostname(), domain, connection.localAddress ?? '')
      await createTransport({ host, port, connection, name, ...times, ...tls, ...login }).sendMail({
        from: { name: 'windrose', address: from },
        to: { name: '', address: to },
        messageId: `<${id}@${domain}>`,
        subject,
        text,
        // RFC 3834: no vacation replies.
        headers: { 'Auto-Submitted': 'auto-generated' },
      })
    } catch (error) {
      if (timeout.aborted)
        throw new Error(`the mail server has not accepted the mail within ${limits.wholeMs / 1000} s`)
      if (signal.aborted) throw new Error('cancelled before the mail server accepted the mail')
      const { timeoutType } = error as Failure
      if (timeoutType === undefined) throw explain(error as Failure, access.secret)
      if (timeoutType === 'SOCKET_TIMEOUT') throw new Error(`no response within ${limits.replyMs / 1000} s`)
      const step = timeoutType === 'GREETING_TIMEOUT' ? 'greeting' : 'TLS handshake'
      const hint = !secure && connection.bytesRead === 0 ? ': if this port begins with TLS, use smtps://' : ''
      throw new Error(`no ${step} within ${limits.greetingMs / 1000} s${hint}`)
    } finally {
      connection.destroy()
    }
  })
}

async function openConnection(host: string, port: number, signal: AbortSignal, limitMs: number): Promise<Socket> {
  allowDistantHosts()
  const connection = connect({ host, port, signal })
  using _timer = setTimeout(() => connection.destroy(new Error(`no response within ${limitMs / 1000} s`)), limitMs)
  let isResolved = false
  connection.once('connectionAttempt', () => {
    isResolved = true
  })
  try {
    await once(connection, 'connect')
    return connection
  } catch (error) {
    const mayBeBlocked = isResolved && !signal.aborted && host !== 'localhost' && !isLoopback({ address: host })
    const others = SUBMISSION_PORTS.filter((candidate) => candidate !== port).join(' or ')
    const hint = mayBeBlocked ? `. Many providers block mail ports: try smtp:// with port ${others}, or a webhook` : ''
    throw new Error(`cannot connect to port ${port}: ${describeConnectionError(error as Error)}${hint}`)
  }
}

/**
 * The name after EHLO: that of the machine, or else the sender's domain, or else the local address (RFC 5321 4.1.4). The library
 * would say [127.0.0.1] on every machine whose name has no dot, and relays refuse that.
 */
export function chooseGreeting(machine: string, domain: string, address: string): string {
  const isReal = (name: string): boolean =>
    /^[a-z\d-]+(\.[a-z\d-]+)+$/i.test(name) && isIP(name) === 0 && !/^localhost\.|\.local(domain)?$/i.test(name)
  return [machine, domain].find(isReal) ?? `[${isIP(address) === 6 ? 'IPv6:' : ''}${address}]`
}

interface Failure extends NodeJS.ErrnoException {
  readonly command?: string
  readonly response?: string
  readonly responseCode?: number
  /** Which time limit of the library has passed. */
  readonly timeoutType?: string
}

function explain(
  { message, code = '', command = '', response, responseCode }: Failure,
  secret: string | undefined,
): Error {
  const show = (text: string): string => printableText(secret ? text.replaceAll(secret, '***') : text, 200)
  if (command === 'STARTTLS' && response !== undefined)
    return new NotificationRefused('the mail server refuses STARTTLS, which "auth" and "ca_file" need', show(response))
  // A server may quote the login, which has the password in base64.
  if (code === 'EAUTH')
    return new NotificationRefused(
      `the mail server refuses the login (${responseCode})`,
      show((response ?? '').replace(/[\w+/]{16,}=*/g, '***')),
    )
  if (responseCode !== undefined)
    return new NotificationRefused(`SMTP reply ${responseCode} to ${command}`, show(response ?? ''))
  if (UNTRUSTED.test(message)) return new UntrustedCertificate(show(message))
  if (/wrong version number/.test(message)) return new Error('this port does not begin with TLS: use smtp://')
  return new Error(show(message) || code)
}

/**
 * Mail servers delay their greeting against spammers, and scan a mail before they confirm it. RFC 5321 4.5.3.2 allows even more, but
 * the other name servers wait meanwhile. A blocked port is found before the next one has its turn, after 30 s.
 */
const LIMITS: Readonly<Record<'connectMs' | 'greetingMs' | 'replyMs' | 'wholeMs', number>> = {
  connectMs: 20_000,
  greetingMs: 60_000,
  replyMs: 120_000,
  wholeMs: MAIL_MS_MAX,
}
const SUBMISSION_PORTS = [587, 2525]
/** The library replaces the codes of OpenSSL, but keeps its words. */
const UNTRUSTED = /self.signed certificate|unable to (get (local )?issuer|verify the first) certificate/
