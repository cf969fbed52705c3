import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { type NotifyTarget, splitLogin } from '@windrose/config'
import { type Notice, printNotice } from './compose-notice.ts'

/** Sends a notice. Rejects with the reason if it is not accepted within ten seconds. */
export async function sendNotice(target: NotifyTarget, notice: Notice): Promise<void> {
  if (target.kind === 'command') return runCommand(target.command, JSON.stringify(notice))
  const { url, headers: login } = splitLogin(new URL(target.url ?? readFileSync(target.urlFile!, 'utf8').trim()))
  if (target.format === 'alertmanager' && url.pathname === '/') url.pathname = '/api/v2/alerts'
  const headers = { ...login, 'content-type': 'application/json' }
  const body = JSON.stringify(printNotice(notice, target.format))
  const signal = AbortSignal.timeout(PATIENCE_MS)
  const post = (to: URL): Promise<Response> =>
    fetch(to, { method: 'POST', headers, body, signal, redirect: 'manual' }).catch((error: Error) => {
      throw new Error((error.cause as Error | undefined)?.message ?? error.message)
    })
  let response = await post(url)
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
}

function runCommand(command: string, input: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, { stdio: ['pipe', 'ignore', 'pipe'], timeout: PATIENCE_MS, killSignal: 'SIGKILL' })
    let said = ''
    child.stderr.on('data', (chunk: Buffer) => {
      said = `${said}${chunk}`.slice(0, 200)
    })
    child.once('error', reject)
    // A program that the command left in the background may hold stderr open for ever.
    child.once('exit', () => setTimeout(() => child.stderr.destroy(), LAST_WORDS_MS))
    child.once('close', (code, signal) => {
      if (code === 0) resolve()
      else
        reject(
          new Error(`${signal === null ? `exit code ${code}` : `ended after ${PATIENCE_MS / 1000} s`} ${said}`.trim()),
        )
    })
    // A command that does not read its input may have ended.
    child.stdin.on('error', () => undefined)
    child.stdin.end(input)
  })
}

const PATIENCE_MS = 10_000
const LAST_WORDS_MS = 100
