import { type Name, ROOT, readName } from '@windrose/dns'
import { type Generation, namesByService } from '@windrose/snapshot'
import { ApiError } from '../../control/api-error.ts'

type Compiled = Generation['compiled']

/** The services, those with most endpoints first: the first one is usually what users come for. */
export function servicesBySize({ configuration }: Compiled): Compiled['configuration']['services'] {
  const sizes = configuration.services.map(() => 0)
  for (const { service } of configuration.endpoints) sizes[service]!++
  return [...configuration.services].sort((a, b) => sizes[b.index]! - sizes[a.index]! || a.index - b.index)
}

/** A name of the largest service that has one. Throws an ApiError if no name is steered. */
export function mainName(compiled: Compiled): Name {
  const { configuration, zones } = compiled
  const names = namesByService(zones, configuration.services.length, 1)
  for (const { index } of servicesBySize(compiled)) {
    const [text] = names[index]!.names
    const name = text === undefined ? undefined : readName(text, ROOT)
    if (name !== undefined && !('problem' in name)) return name
  }
  throw new ApiError(404, 'no name is steered yet')
}
