import { ROUTES } from '../../packages/api/src/index.ts'
import type { Route } from '../../packages/api/src/route.ts'
import { type Blocks, markCode, printCode, printTable } from './blocks.ts'

/** One row for each call of the control API, in the order of the OpenAPI document. */
export function routeBlocks(): Blocks {
  const rows = Object.entries<Route>(ROUTES).map(([call, { role, input, summary }]) => {
    const fields = Object.keys(input?.shape ?? {}).filter((name) => !call.includes(`{${name}}`))
    return [`\`${call}\``, role === undefined ? 'none' : `\`${role}\``, printCode(fields), markCode(summary)]
  })
  return { calls: printTable(['call', 'role', 'parameters', 'what it does'], rows) }
}
