import { type Command, InvalidArgumentError, Option } from 'commander'
import { type ApiOptions, clientOf, withApi } from '../client/api-options.ts'
import type { TopWish } from './show-top.ts'

export function addTop(program: Command): void {
  withApi(program.command('top'))
    .summary('show query rates, top names and top resolvers')
    .description('show the queries of all servers: by site, and the most frequent names, resolvers and countries')
    .addOption(new Option('--span <span>', 'how far to look back').choices(['hour', 'day', 'week']).default('hour'))
    .option('--limit <count>', `rows per list, at most ${LIMIT_MAX}`, readLimit, 10)
    .option('--json', 'print JSON')
    .action(async (options: ApiOptions & TopWish) => {
      const { showTop } = await import('./show-top.ts')
      await showTop(clientOf(options), options)
    })
}

const LIMIT_MAX = 100

function readLimit(text: string): number {
  const limit = /^\d+$/.test(text) ? Number(text) : 0
  if (limit < 1 || limit > LIMIT_MAX) throw new InvalidArgumentError(`Expected a number from 1 to ${LIMIT_MAX}.`)
  return limit
}
