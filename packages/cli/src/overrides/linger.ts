import { CommandFailure, ExitCode } from '@windrose/terminal'
import { lacksParameter } from '../client/request-failures.ts'
import { readDurationOption } from '../times.ts'

const LINGER_MAX_MS = 3_600_000

/** The field of a request for `--linger`. */
export function readLinger({ linger }: { readonly linger?: string }): { readonly linger?: string } {
  if (linger === undefined) return {}
  if (readDurationOption('--linger', linger, 's') > LINGER_MAX_MS)
    throw new CommandFailure(`--linger ${linger}: expected at most 1h`, ExitCode.usage)
  return { linger }
}

/** Sends a request for a drain. A server of 0.6.0 refuses its `linger`, so the command then waits that long whatever the target's health. */
export async function sendWithLinger<Request extends { readonly linger?: string | undefined }, Made>(
  request: Request,
  send: (request: Request) => Promise<Made>,
): Promise<Made> {
  try {
    return await send(request)
  } catch (error) {
    if (!lacksParameter(error, 'linger')) throw error
    const { linger = '', ...known } = request
    const lingerSeconds = Math.ceil(readDurationOption('--linger', linger) / 1000)
    return { ...(await send(known as Request)), lingerSeconds }
  }
}

/** Continues a note about the wait for cached answers. */
export function printLinger(seconds: number): string {
  return seconds === 0 ? '' : `, and ${seconds} s more for programs that keep an address longer (--linger changes that)`
}
