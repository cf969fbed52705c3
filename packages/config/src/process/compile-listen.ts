import { formatSocketAddress, readSocketAddress, type SocketAddress } from '@windrose/ip'
import { type Compilation, type ConfigurationOptions, reportError } from '../compilation.ts'
import type { DocumentPath } from '../yaml/document-path.ts'

/** The addresses for queries. The command line takes precedence over the environment, and the environment over the file. */
export function compileListen(
  compilation: Compilation,
  { listen: given, env = process.env }: ConfigurationOptions,
): SocketAddress[] {
  const listen: SocketAddress[] = []
  const variable = env['WINDROSE_LISTEN']?.split(/\s+/).filter((text) => text !== '') ?? []
  const [from, texts] =
    given !== undefined
      ? ['--listen', given]
      : variable.length > 0
        ? ['WINDROSE_LISTEN', variable]
        : [undefined, compilation.settings.listen]
  texts.forEach((text, i) => {
    const refuse = (message: string, hint?: string): void =>
      from === undefined
        ? reportError(compilation, pathOf(compilation, i), message, hint)
        : void compilation.problems.push({
            ...problemOfOption(text, message, hint),
            position: { file: from, line: 1, column: 1 },
          })
    const read = readSocketAddress(text)
    if ('problem' in read) refuse(read.problem, read.hint)
    else if (read.port !== 0 && listen.some((other) => sameSocket(other, read))) {
      refuse(`${formatSocketAddress(read)} is listed twice`)
    } else listen.push(read)
  })
  return listen
}

/** Whether two sockets have the same address and port. */
export function sameSocket(a: SocketAddress, b: SocketAddress): boolean {
  return a.address === b.address && a.port === b.port
}

/** The path of an address: `listen` may be a single text instead of a list. */
function pathOf(compilation: Compilation, index: number): DocumentPath {
  const root = compilation.document.value as { readonly listen?: unknown }
  return Array.isArray(root.listen) ? ['listen', index] : ['listen']
}

function problemOfOption(
  text: string,
  message: string,
  hint: string | undefined,
): Omit<Compilation['problems'][number], 'position'> {
  return {
    severity: 'error',
    message,
    ...(hint === undefined ? {} : { hint }),
    sourceLine: text,
  }
}
