import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { CommandFailure, readTextFile } from '@windrose/terminal'
import { CLUSTERS_FILE } from '../folder/layout.ts'
import type { FleetMember } from '../folder/member.ts'
import { formatMembers, type RecordedServer, readMembers } from '../folder/members-file.ts'
import { openFolder } from '../folder/open-folder.ts'

/*
 * The folder of `init --kubernetes` has gslb/, shared/, operator/ and the agents' folders, as that of machines has. In place of a
 * server's folder, each cluster has a Secret and the values of the chart. `derive-clusters.ts` keeps them up to date.
 */

/** The file of a cluster's Secret, in its folder. */
export const SECRET_FILE = 'secret.yaml'
/** The file of a cluster's values for the chart, in its folder. */
export const VALUES_FILE = 'values.yaml'
/** The name of the Secret, and the start of the names of the chart's objects. Certificates have the names of its Services. */
export const OBJECT_NAME = 'gslb-windrose'

/** A cluster. Its vantage is also its site and the name of its folder, and `name` is that of its name servers in the zone. */
export type ClusterMember = RecordedServer

/** A fleet of clusters and agents, as its folder records it. */
export interface ClusterFleet {
  readonly dir: string
  readonly zone: string
  readonly clusters: readonly ClusterMember[]
  /** The vantage of each agent. */
  readonly agents: readonly string[]
}

/** Whether `init --kubernetes` has written this folder. */
export function isClusterFolder(dir: string): boolean {
  return existsSync(join(dir, CLUSTERS_FILE))
}

/** Reads the fleet of a folder of `init --kubernetes`. Throws a CommandFailure. */
export function readClusterFolder(dir: string): ClusterFleet {
  openFolder(dir)
  const file = join(dir, CLUSTERS_FILE)
  const { zone, servers: clusters, agents } = readMembers(file, readTextFile(file))
  if (zone === undefined || !clusters.some(({ hasStore }) => hasStore))
    throw new CommandFailure(
      `${file}: expected "zone", and a server with a store. Correct it first; nothing has changed`,
    )
  return { dir, zone, clusters, agents }
}

/** Formats the file that records the clusters and the agents. */
export function formatClusters({ zone, clusters, agents }: ClusterFleet): string {
  const header = '# The clusters and agents of the fleet. "windrose fleet add" rewrites this file.'
  return formatMembers({ zone, servers: clusters, agents }).replace(/^#.*/, header)
}

/** The member that stands for the replicas of a cluster. They share one key and one Redis user. */
export function replicasOf({ vantage }: ClusterMember): FleetMember {
  return { kind: 'server', vantage, name: '*' }
}
