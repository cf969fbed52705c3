import { setTimeout as pause } from 'node:timers/promises'
import { fetchApi } from '../measure/fetch-api.ts'

const DASHBOARDS = 10
const SCRAPE_MS = 5000
/** What the first page of the dashboard asks for when something has changed. */
const PATHS = ['clients', 'transitions?limit=200', 'audit?limit=20', 'incidents?limit=20', 'services']

/** Sends the requests of ten open dashboards and of Prometheus, until `signal` aborts. Browsers would take the origin's core. */
export function startReaders(api: string, signal: AbortSignal): void {
  const get = (path: string): Promise<Response> => fetchApi(`${api}${path}`, { signal: AbortSignal.any([signal]) })
  const read = async (path: string): Promise<unknown> => (await get(path)).arrayBuffer()
  const watch = async (): Promise<void> => {
    const running = new Set<string>()
    for await (const chunk of (await get('/api/v1/events')).body!) {
      if (!Buffer.from(chunk).includes('data:')) continue
      for (const path of PATHS.filter((candidate) => !running.has(candidate))) {
        running.add(path)
        read(`/api/v1/${path}`).then(
          () => running.delete(path),
          () => running.delete(path),
        )
      }
    }
  }
  const scrape = async (): Promise<void> => {
    for (;;) await Promise.all([read('/metrics'), pause(SCRAPE_MS)])
  }
  for (const reading of [scrape(), ...Array.from({ length: DASHBOARDS }, watch)])
    reading.catch((error) => signal.aborted || console.error('a reader has failed:', error))
}
