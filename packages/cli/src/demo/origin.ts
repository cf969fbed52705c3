import { createServer } from 'node:http'

/** What an origin sends to the demo when it has tried to listen. */
export interface OriginReport {
  readonly error?: string
}

/** The origin of a site, in a process that can really be killed: `origin.js PORT SITE`. It ends with its parent process. */
const [port = '0', site = '?'] = process.argv.slice(2)
const server = createServer((request, response) => {
  response.setHeader('content-type', 'text/plain')
  response.end(request.url === '/healthz' ? 'ok\n' : `hello from ${site}\n`)
})
server.on('error', ({ code, message }: NodeJS.ErrnoException) =>
  report({ error: code === 'EADDRINUSE' ? 'the port is in use. Stop the other demo or program that has it' : message }),
)
server.listen(Number(port), '127.0.0.1', () => report({}))
process.on('disconnect', () => process.exit(0))

function report(message: OriginReport): void {
  // The demo may have ended while this process started.
  process.send?.(message, undefined, {}, (error) => error && process.exit(0))
}
