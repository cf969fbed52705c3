import { Draft } from './draft.ts'
import { finishDraft, type ImportResult } from './finish-draft.ts'
import { readGdnsd } from './gdnsd/read-gdnsd.ts'
import type { ImportOptions } from './import-options.ts'
import { joinSites } from './join-sites.ts'
import { readOctodns } from './octodns/read-octodns.ts'
import { readPowerdns } from './powerdns/read-powerdns.ts'
import { readRoute53 } from './route53/read-route53.ts'

/** The programs that windrose imports from. */
export type ImportSource = 'gdnsd' | 'route53' | 'octodns' | 'powerdns'

interface Source {
  readonly name: string
  readonly read: (draft: Draft, input: string, options: ImportOptions) => void
}

const SOURCES: Readonly<Record<ImportSource, Source>> = {
  gdnsd: { name: 'gdnsd', read: readGdnsd },
  route53: { name: 'Amazon Route 53', read: readRoute53 },
  octodns: { name: 'octoDNS', read: readOctodns },
  powerdns: { name: 'PowerDNS', read: readPowerdns },
}

/**
 * Converts the configuration of another program to one that `windrose check` accepts. Reports everything that is missing or
 * different in the result. `input` is a file or folder.
 */
export async function importFrom(
  source: ImportSource,
  input: string,
  options: ImportOptions = {},
): Promise<ImportResult> {
  const draft = new Draft()
  const { databases = [] } = options
  if (databases.length > 0) draft.geo.set('databases', databases)
  SOURCES[source].read(draft, input, options)
  joinSites(draft)
  return finishDraft(draft, SOURCES[source].name)
}
