import { API_PORT, apiOf, fromInside, metricsOf } from './addresses.ts'
import { yamlList, yamlScalar } from './edits/edit-yaml.ts'
import type { DesignedServer } from './member.ts'
import { machineUserOf } from './member.ts'
import { withPort } from './read-answers.ts'

/** The values of a server's own file that name the server, as YAML, by their keys. */
export function ownValues(designed: DesignedServer, isTrial: boolean) {
  const server = fromInside(designed)
  const api = apiOf(server)
  return {
    listen: yamlList(server.addresses.map(({ address, port }) => withPort(address, port))),
    'control.listen': yamlList(isTrial ? [api] : [`127.0.0.1:${API_PORT}`, api]),
    'control.metrics': yamlScalar(metricsOf(designed)),
    'health.name': yamlScalar(server.name),
    'health.vantage': yamlScalar(server.vantage),
  }
}

/** An entry of `health.stores` of the server with this name. */
export function formatStore(url: string, name: string): string {
  return `{ url: "${url}", username: ${machineUserOf(name)}, password_file: redis.password, ca_file: ca.crt }`
}
