import { CommandFailure, ExitCode } from '@windrose/terminal'

interface ChosenServer {
  readonly api: string
  /** What was wrong with each server before it in the list. */
  readonly skipped: readonly string[]
}

/**
 * Finds the first of several different servers that answers `probe`. A burnt server drops packets, so each one gets only a head start, and the next is
 * asked while it may still answer (as in RFC 8305, section 5). Throws a CommandFailure with all reasons if none answers.
 */
export async function chooseServer(
  apis: readonly string[],
  probe: (api: string, signal: AbortSignal) => Promise<unknown>,
): Promise<ChosenServer> {
  const done = new AbortController()
  const failures = new Map<string, string>()
  let timer: NodeJS.Timeout | undefined
  let asked = 0
  const api = await new Promise<string | undefined>((resolve) => {
    const askNext = (): void => {
      clearTimeout(timer)
      if (failures.size === apis.length) resolve(undefined)
      const next = apis[asked++]
      if (next === undefined || done.signal.aborted) return
      timer = setTimeout(askNext, HEAD_START_MS)
      probe(next, done.signal).then(
        () => resolve(next),
        ({ message }: Error) => {
          failures.set(next, message)
          askNext()
        },
      )
    }
    askNext()
  })
  clearTimeout(timer)
  done.abort()
  const reasons = apis.map((url) => formatFailure(new URL(url).host, failures.get(url)))
  if (api === undefined)
    throw new CommandFailure(['no server answered:', ...reasons].join('\n  '), ExitCode.unreachable)
  // The advice after the colon is for a command that has failed.
  return { api, skipped: reasons.slice(0, apis.indexOf(api)).map((reason) => reason.split(': ')[0]!) }
}

function formatFailure(host: string, message = `no response from ${host}`): string {
  return message.includes(host) ? message : `at ${host}, ${message}`
}

const HEAD_START_MS = 1000
