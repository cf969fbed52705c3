import { readFileSync } from 'node:fs'
import { formatReference } from '../../packages/config/src/reference/format-reference.ts'
import { RESTART_RULES } from '../../packages/snapshot/src/reload/restart-keys.ts'
import { fillBlocks } from './blocks.ts'
import { kindBlocks } from './kinds.ts'
import { metricBlocks } from './metrics.ts'
import { optionBlocks } from './options.ts'
import { routeBlocks } from './routes.ts'

/** The pages with generated parts as they should be, by their paths. Run it in the root of the repository. */
export async function generatePages(): Promise<ReadonlyMap<string, string>> {
  const blocksByPage = {
    'docs/cli.md': optionBlocks(),
    'docs/configuration-keys.md': { keys: formatReference(RESTART_RULES) },
    'docs/control-api.md': routeBlocks(),
    'docs/metrics.md': await metricBlocks(),
    'docs/notifications.md': kindBlocks(),
  }
  return new Map(
    Object.entries(blocksByPage).map(([file, blocks]) => [file, fillBlocks(file, readFileSync(file, 'utf8'), blocks)]),
  )
}
