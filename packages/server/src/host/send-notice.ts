import { spawn } from 'node:child_process'
import { fetchByProxy, type NotifyTarget, proxiesOf, splitLogin } from '@windrose/config'
import { type Disk, isDiskHang, loadText, realDisk } from '@windrose/system'

/**
 * Sends the body of a notice as JSON. Resolves to the receiver's time in epoch milliseconds, if its reply has one. Rejects with the
 * reason if the notice is not accepted within ten seconds.
 */
export async function sendNotice(
  target: NotifyTarget,
  notice: object,
  disk: Disk = realDisk,
): Promise<number | undefined> {
  const body = JSON.stringify(notice)
  if (target.kind === 'command') return runCommand(target.command, body).then(() => undefined)
  const { url, headers: login } = splitLogin(new URL((await readUrl(target, disk)).trim()))
  const headers = { ...login, 'content-type': 'application/json' }
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  const { except, ...named } = proxiesOf()
  // A proxy cannot reach a receiver on this machine.
  const proxies = { ...named, except: `${except},localhost,127.0.0.1,::1` }
  const post = (to: URL): Promise<Response> =>
    fetchByProxy(to, { method: 'POST', headers, body, signal, redirect: 'manual' }, proxies).catch((error: Error) => {
      throw new Error((error.cause as Error | undefined)?.message ?? error.message)
    })
  const mayBeBase = target.format === 'alertmanager' && !url.pathname.endsWith(ALERTS_PATH)
  let response = mayBeBase && url.pathname === '/' ? undefined : await post(url)
  // A path is either that of a proxy which takes alerts, or the prefix of an Alertmanager, which takes none there.
  if (response === undefined || (mayBeBase && NOT_HERE.includes(response.status))) {
    await response?.body?.cancel()
    url.pathname = `${url.pathname.replace(/\/$/, '')}${ALERTS_PATH}`
    response = await post(url)
  }
  const location = response.status >= 300 && response.status < 400 ? response.headers.get('location') : null
  const next = location === null ? undefined : new URL(location, url)
  const isSafe = next?.origin === url.origin || (next?.hostname === url.hostname && next.protocol === 'https:')
  // As from http to https. Other redirections ask for a GET, which would lose the notice (RFC 9110 15.4).
  if (next !== undefined && isSafe && [307, 308].includes(response.status)) response = await post(next)
  const text = await response.text().catch(() => '')
  if (response.status >= 300 && response.status < 400 && next !== undefined) {
    // The path may be a secret.
    throw new Error(`status ${response.status}, redirected to ${next.origin}: configure the new URL`)
  }
  if (!response.ok) throw new Error(`status ${response.status}: ${text.slice(0, 200)}`)
  return Date.parse(response.headers.get('date') ?? '') || undefined
}

async function readUrl(
  { url, urlFile, loadedUrl }: Extract<NotifyTarget, { kind: 'url' }>,
  disk: Disk,
): Promise<string> {
  try {
    return url ?? (await loadText(disk, urlFile!))
  } catch (error) {
    if (loadedUrl === undefined || !isDiskHang(error)) throw error
    return loadedUrl
  }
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
          new Error(`${signal === null ? `exit code ${code}` : `ended after ${TIMEOUT_MS / 1000} s`} ${output}`.trim()),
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
