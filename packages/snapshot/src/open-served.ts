import type { Fleet } from '@windrose/fleet'
import type { Source } from '@windrose/system'
import { aliasNames } from './alias/alias-names.ts'
import { AliasResolver, type SavedAliases } from './alias/alias-resolver.ts'
import { FileSource, type FileSourceOptions } from './file-source.ts'
import { followNetworks } from './follow-networks.ts'
import type { AddedEndpoint } from './merge-endpoints.ts'
import { type FirstGeneration, Served } from './served.ts'

export interface ServedOptions extends FileSourceOptions {
  /** `ADDRESS:PORT` of the resolvers for aliases; if empty, those of the system. */
  readonly resolvers: readonly string[]
  /** The addresses of aliases from before a restart. */
  readonly savedAliases?: SavedAliases
  /** Endpoints that are added to those of the configuration. */
  readonly endpoints: Source<readonly AddedEndpoint[]>
  /** Transferred zones that are older than their SOA allows. */
  readonly expired: Source<readonly string[]>
  readonly fleet: Pick<Fleet, 'adopt' | 'watched' | 'challenges'>
}

export interface OpenedSources {
  readonly files: FileSource
  readonly aliases: AliasResolver
  readonly served: Served
  stop(): Promise<void>
}

/** Opens all sources of the served state. Sources that depend on the configuration follow `files`, as aliases do. */
export function openServed(options: ServedOptions, first: FirstGeneration): OpenedSources {
  const { endpoints, expired, fleet, resolvers, log, now } = options
  const challenges = {
    get current() {
      return fleet.challenges.inForce
    },
    follow: (onChange: () => void) => fleet.challenges.follow(onChange),
  }
  const files = new FileSource(options, first.configured)
  const aliases = new AliasResolver({ servers: resolvers, saved: options.savedAliases, now, log })
  const served = new Served({ files, aliases, endpoints, challenges, expired }, first, fleet, log)
  const followNames = (): void => aliases.setNames(aliasNames(files.current.configuration, files.current.zones))
  files.follow(followNames)
  followNames()
  const stopNetworks = followNetworks(files, { now, log })
  return {
    files,
    aliases,
    served,
    stop: async () => {
      stopNetworks()
      aliases.stop()
      await files.stop()
      served.stop()
    },
  }
}
