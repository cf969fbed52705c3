import { closeSync } from 'node:fs'

/** A file descriptor that `using` closes. Node.js has that only for asynchronous handles. */
export function ownDescriptor(
  fd: number,
  close: (fd: number) => unknown = closeSync,
): Disposable & { readonly fd: number } {
  return { fd, [Symbol.dispose]: () => void close(fd) }
}
