import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { request } from 'node:https'
import type { TestCluster } from './kubernetes.ts'

/** Passes requests on to the API server. It can break them, and can ask for a version that the server no longer has. */
export async function openProxy(cluster: TestCluster) {
  const state = { url: '', isTooOld: false, endWatches: new Set<() => void>() }
  const listener = createServer((asked, answer) => {
    let path = asked.url!
    // The server remembers all changes since it first served a kind. For a custom resource, that is after version 1.
    const isWatch = path.includes('httproutes?watch')
    if (isWatch && state.isTooOld)
      [path, state.isTooOld] = [path.replace(/resourceVersion=\d+/, 'resourceVersion=1'), false]
    const { host: _, ...headers } = asked.headers
    const options = { method: asked.method, headers, ca: readFileSync(cluster.caFile) }
    const passed = request(cluster.url + path, options, (got) => {
      answer.writeHead(got.statusCode!).flushHeaders()
      got.on('error', () => undefined).pipe(answer)
      if (isWatch) state.endWatches.add(() => got.unpipe(answer) && answer.end())
    })
    asked.pipe(passed.on('error', () => answer.destroy()))
    answer.on('close', () => passed.destroy())
  })
  await once(listener.listen(0, '127.0.0.1'), 'listening')
  return Object.assign(state, { url: `http://127.0.0.1:${listener.address().port}`, listener })
}
