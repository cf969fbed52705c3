import { spawn } from 'node:child_process'
import querystring from 'node:querystring'
import type { NotifyTarget, ReceiverUrl } from '@windrose/config'
import { type Mail, NotificationRefused } from '@windrose/core'
import {
  type Disk,
  describeConnectionError,
  type FetchOptions,
  fetchByProxy,
  proxiesOf,
  realDisk,
  splitLogin,
} from '@windrose/system'
import { printableText } from '@windrose/text'
import { loadAccess, type ReceiverAccess, UntrustedCertificate, withAuthorities } from './receiver-files.ts'
import { sendMail } from './send-mail.ts'

/**
 * Sends the body of a notification as JSON or mail. Resolves to the receiver's time in epoch milliseconds, if its reply has one. Rejects with the
 * reason if the notification is not accepted within ten seconds. A mail has longer limits, and `signal` gives it up.
 */
export async function sendNotification(
  target: NotifyTarget,
  notification: object,
  disk: Disk = realDisk,
  signal?: AbortSignal,
): Promise<number | undefined> {
  if (target.kind === 'command') return runCommand(target.command, JSON.stringify(notification)).then(() => undefined)
  if (target.envelope !== undefined)
    return sendMail(target, target.envelope, notification as Mail, { disk, signal }).then(() => undefined)
  const access = await loadAccess(target, disk)
  const body = JSON.stringify(
    access.routingKey === undefined ? notification : { routing_key: access.routingKey, ...notification },
  )
  const { url, headers: login } = splitLogin(new URL(access.url))
  const headers = { ...login, ...access.headers, 'content-type': 'application/json' }
  const timeout = AbortSignal.timeout(TIMEOUT_MS)
  const post = (to: URL): Promise<Response> =>
    request(to, { method: 'POST', headers, body, signal: timeout, redirect: 'manual' }, access.ca)
  const mayBeBase = target.format === 'alertmanager' && !url.pathname.endsWith(ALERTS_PATH)
  let response = mayBeBase && url.pathname === '/' ? undefined : await post(url)
  // A path is either that of a proxy which takes alerts, or the prefix of an Alertmanager, which takes none there.
  if (response === undefined || (mayBeBase && NOT_HERE.includes(response.status))) {
    await response?.body?.cancel()
    url.pathname = `${url.pathname.replace(/\/$/, '')}${ALERTS_PATH}`
    response = await post(url)
  }
  const { date } = await requireSuccess(response, url, access, post)
  return Date.parse(date ?? '') || undefined
}

/**
 * Calls the URL of a dead man's switch, and resolves to its reply without secrets. Rejects like `sendNotification`. It uses GET, because
 * Uptime Kuma 1 takes no other method, and Healthchecks takes it too: https://healthchecks.io/docs/http_api
 */
export async function sendHeartbeat(target: ReceiverUrl, disk: Disk = realDisk): Promise<string> {
  const access = await loadAccess(target, disk)
  const { url, headers: login } = splitLogin(new URL(access.url))
  const headers = { ...login, ...access.headers }
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const get = (to: URL): Promise<Response> => request(to, { headers, signal, redirect: 'manual' }, access.ca)
  const { status, text } = await requireSuccess(await get(url), url, access, get)
  const reply = formatReply(text, access)
  if (UNKNOWN_HEARTBEAT.test(text))
    throw new NotificationRefused(`status ${status}, but the service does not know this heartbeat`, reply)
  return reply === '' ? `status ${status}` : `status ${status}: ${reply}`
}

/**
 * Healthchecks and early versions of Uptime Kuma send these with status 200. "OK (rate limited)" is no failure: other calls have
 * just arrived, as when many servers share one URL.
 */
const UNKNOWN_HEARTBEAT = /^\s*(OK \(not found\)|\{\s*"ok"\s*:\s*false\b)/

/** Follows one safe redirection with `repeat`, and returns the last response. Rejects unless that is a success. */
async function requireSuccess(
  first: Response,
  url: URL,
  access: ReceiverAccess,
  repeat: (to: URL) => Promise<Response>,
): Promise<{ readonly status: number; readonly date: string | null; readonly text: string }> {
  let response = first
  const location = response.status >= 300 && response.status < 400 ? response.headers.get('location') : null
  const next = location === null ? undefined : new URL(location, url)
  const isSameHost = next?.origin === url.origin || (next?.hostname === url.hostname && next.protocol === 'https:')
  // Headers may be secrets, and only the configured URL gets them.
  const isSafe = isSameHost && Object.keys(access.headers).length === 0
  // As from http to https. Other redirections ask for a GET, which would lose the notification (RFC 9110 15.4).
  if (next !== undefined && isSafe && [307, 308].includes(response.status)) response = await repeat(next)
  const text = await readStart(response).catch(() => '')
  if (response.status >= 300 && response.status < 400 && next !== undefined) {
    // The path may be a secret.
    throw new Error(`status ${response.status}, redirected to ${next.origin}: configure the new URL`)
  }
  if (!response.ok) throw new NotificationRefused(`status ${response.status}`, formatReply(text, access))
  return { status: response.status, date: response.headers.get('date'), text }
}

function request(url: URL, init: FetchOptions, ca: string | undefined): Promise<Response> {
  return withAuthorities(ca, (trusted) => requestOnce(url, init, trusted))
}

async function requestOnce(url: URL, init: FetchOptions, ca: string | undefined): Promise<Response> {
  try {
    return await fetchByProxy(url, init, proxiesOf(), ca)
  } catch (error) {
    if (init.signal?.aborted) throw new Error(`no response within ${TIMEOUT_MS / 1000} s`)
    const cause = ((error as Error).cause ?? error) as NodeJS.ErrnoException
    throw new (UNTRUSTED.test(cause.code ?? '') ? UntrustedCertificate : Error)(describeConnectionError(cause))
  }
}

/** A reply may be endless, and only its start is shown. */
async function readStart({ body }: Response): Promise<string> {
  let start = Buffer.alloc(0)
  for await (const chunk of body ?? []) {
    start = Buffer.concat([start, chunk])
    if (start.length >= REPLY_OCTETS) break
  }
  return start.toString()
}

/** The start of a reply, without secrets: error pages often quote the request. */
function formatReply(reply: string, { url, routingKey = '', headers, secret = '' }: ReceiverAccess): string {
  const { pathname, search, username, password } = new URL(url)
  const values = [...Object.values(headers), ...Object.values(splitLogin(new URL(url)).headers)]
  const words = [...`${pathname}${search}`.split(/[/?&=]/), ...values.flatMap((value) => value.split(/[\s=;,"]/))]
  const parts = words.filter(({ length }) => length >= SECRET_LENGTH_MIN)
  const hidden = [pathname, search, username, password, routingKey, secret, ...values, ...parts]
    .flatMap((secretText) =>
      secretText.length > 1
        ? [secretText, querystring.unescape(secretText), JSON.stringify(secretText).slice(1, -1)]
        : [],
    )
    .sort((a, b) => b.length - a.length)
    .reduce((text, secretText) => text.replaceAll(secretText, '***'), reply)
  return printableText(hidden, 200)
}

function runCommand(command: string, input: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, { stdio: ['pipe', 'ignore', 'pipe'] })
    // The timer of spawn's own `timeout` stays if the command does not start.
    const late = setTimeout(() => child.kill('SIGKILL'), TIMEOUT_MS)
    let output = ''
    child.stderr.on('data', (chunk: Buffer) => {
      output = `${output}${chunk}`.slice(0, 200)
    })
    child.once('error', reject)
    // A program that the command left in the background may hold stderr open for ever.
    child.once('exit', () => setTimeout(() => child.stderr.destroy(), LAST_OUTPUT_MS))
    child.once('close', (code, signal) => {
      clearTimeout(late)
      if (code === 0) resolve()
      else
        reject(
          new NotificationRefused(
            signal === null ? `exit code ${code}` : `ended after ${TIMEOUT_MS / 1000} s`,
            printableText(output, 200),
          ),
        )
    })
    // A command that does not read its input may have ended.
    child.stdin.on('error', () => undefined)
    child.stdin.end(input)
  })
}

const ALERTS_PATH = '/api/v2/alerts'
const NOT_HERE = [301, 302, 404, 405]
const TIMEOUT_MS = 10_000
const LAST_OUTPUT_MS = 100
/** More than the longest secret, because one that is cut off would not be hidden. */
const REPLY_OCTETS = 65_536
const SECRET_LENGTH_MIN = 6
/** The codes of OpenSSL for a chain that ends at no trusted authority. */
const UNTRUSTED = /SELF_SIGNED_CERT|UNABLE_TO_GET_ISSUER_CERT|UNABLE_TO_VERIFY_LEAF_SIGNATURE/
