import { API_PORT, apiOf, fromInside, metricsOf } from './addresses.ts'
import { list, scalar } from './edits/edit-yaml.ts'
import type { DesignedServer } from './member.ts'
import { userOf } from './member.ts'
import { withPort } from './read-answers.ts'

/** The values of a server's own file that name the server, as YAML, by their keys. */
export function ownValues(designed: DesignedServer, isTrial: boolean) {
  const server = fromInside(designed)
  const api = apiOf(server)
  return {
    listen: list(server.addresses.map(({ address, port }) => withPort(address, port))),
    'control.listen': list(isTrial ? [api] : [`127.0.0.1:${API_PORT}`, api]),
    'control.metrics': scalar(metricsOf(designed)),
    'health.name': scalar(server.name),
    'health.vantage': scalar(server.vantage),
  }
}

/** An entry of `health.stores` of the server with this name. */
export function formatStore(url: string, name: string): string {
  return `{ url: "${url}", username: ${userOf(name)}, password_file: redis.password, ca_file: ca.crt }`
}
