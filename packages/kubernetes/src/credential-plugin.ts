import { AsyncLocalStorage } from 'node:async_hooks'
import { type ChildProcess, type SpawnOptionsWithoutStdio, spawn } from 'node:child_process'
import type { RequestOptions } from 'node:https'
import type { KubeConfig } from '@kubernetes/client-node/dist/config.js'

/**
 * Returns a function that adds the credentials of `config` to a request, and kills a credential plugin that still runs when the signal
 * is aborted. The client library would leave one process behind for each attempt.
 */
export function limitPlugin(config: KubeConfig): (options: RequestOptions, signal: AbortSignal) => Promise<void> {
  const signals = new AsyncLocalStorage<AbortSignal>()
  // The library has no option for this. A test notices if another version renames these fields.
  const { authenticators } = config as unknown as { readonly authenticators: readonly { execFn?: unknown }[] }
  for (const authenticator of authenticators.filter(({ execFn }) => execFn !== undefined)) {
    authenticator.execFn = (
      command: string,
      args: string[] | undefined,
      options: SpawnOptionsWithoutStdio,
    ): ChildProcess => startPlugin(command, args ?? [], options, signals.getStore()!)
  }
  return (options, signal) => signals.run(signal, () => config.applyToHTTPSOptions(options))
}

function startPlugin(
  command: string,
  args: readonly string[],
  options: SpawnOptionsWithoutStdio,
  signal: AbortSignal,
): ChildProcess {
  // Many plugins are scripts. In a process group of their own, they end together with the programs that they have started.
  const child = spawn(command, args, { ...options, detached: true, stdio: ['ignore', 'pipe', 'pipe'] })
  const outputs = [child.stdout, child.stderr]
  const kill = (): void => {
    for (const output of outputs) output.destroy()
    try {
      if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL')
    } catch {
      // The group has ended by itself.
    }
  }
  let length = 0
  const count = (chunk: string): void => {
    length += chunk.length
    if (length <= OUTPUT_MAX) return
    child.emit(
      'error',
      new Error(`the kubeconfig's plugin printed more than ${OUTPUT_MAX >> 20} MiB: expected an ExecCredential`),
    )
    kill()
  }
  for (const output of outputs) output.on('data', count)
  signal.addEventListener('abort', kill)
  return child.once('close', () => signal.removeEventListener('abort', kill))
}

const OUTPUT_MAX = 1 << 20
