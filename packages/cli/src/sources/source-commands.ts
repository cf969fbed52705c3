import type { Command } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'
import type { AddOptions } from './endpoint-verbs.ts'

type JsonOptions = ApiOptions & { readonly json?: boolean }

/** The commands for endpoints that are not in the configuration, and for their sources. */
export function addSourceCommands(program: Command): void {
  const endpoint = program.command('endpoint').description('add, remove and list endpoints without a reload')
  withApi(endpoint.command('add'))
    .description('add an endpoint on all servers, or renew it')
    .argument('<service/site/address>', 'such as web/fra/192.0.2.12')
    .option('--weight <number>', 'weight in its pool, 0 to 65535 (default: 1)')
    .option('--for <duration>', 'remove it after this time unless it is added again, such as 10m (default: never)')
    .option('--json', 'print JSON')
    .action(async (id: string, options: ApiOptions & AddOptions) => {
      const { addEndpoint } = await import('./endpoint-verbs.ts')
      await addEndpoint(clientOf(options), id, options)
    })
  withApi(endpoint.command('remove'))
    .description('remove an endpoint that "endpoint add" has added')
    .argument('<service/site/address>', 'such as web/fra/192.0.2.12')
    .option('--json', 'print JSON')
    .action(async (id: string, options: JsonOptions) => {
      const { removeEndpoint } = await import('./endpoint-verbs.ts')
      await removeEndpoint(clientOf(options), id, options.json ?? false)
    })
  withApi(endpoint.command('list'))
    .description('list endpoints with their sources')
    .argument('[service[/site]]', 'only this service or pool')
    .option('--json', 'print JSON')
    .action(async (pool: string | undefined, options: JsonOptions) => {
      const { listEndpoints } = await import('./endpoint-verbs.ts')
      await listEndpoints(clientOf(options), pool, options.json ?? false)
    })
  const source = program.command('source').description('list and retire the sources of endpoints')
  withApi(source.command('list'))
    .description('list the sources of each pool, with the age of their lists')
    .option('--json', 'print JSON')
    .action(async (options: JsonOptions) => {
      const { listSources } = await import('./source-verbs.ts')
      await listSources(clientOf(options), options.json ?? false)
    })
  withApi(source.command('retire'))
    .description('remove all endpoints of a source at a site, without a grace period')
    .argument('<site>', 'site of the source')
    .argument('<source>', 'as shown by "windrose source list"')
    .option('--json', 'print JSON')
    .action(async (site: string, name: string, options: JsonOptions) => {
      const { retireSource } = await import('./source-verbs.ts')
      await retireSource(clientOf(options), site, name, options.json ?? false)
    })
}
