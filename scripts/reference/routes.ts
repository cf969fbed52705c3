import { ROUTES } from '../../packages/api/src/index.ts'
import type { RouteSpec } from '../../packages/api/src/route.ts'
import { type Blocks, formatCode, markCode } from './blocks.ts'

/** One item for each call of the control API, in the order of the OpenAPI document. The paths are too long for a table. */
export function routeBlocks(): Blocks {
  const items = Object.entries<RouteSpec>(ROUTES).map(([call, { role, input, summary }]) => {
    const fields = Object.keys(input?.shape ?? {}).filter((name) => !call.includes(`{${name}}`))
    const facts = [
      role === undefined ? 'It needs no token.' : `Role: \`${role}\`.`,
      ...(fields.length > 0 ? [`Parameters: ${formatCode(fields)}.`] : []),
    ]
    return `* \`${call}\`: ${markCode(summary)}. ${facts.join(' ')}`
  })
  return { calls: items.join('\n') }
}
