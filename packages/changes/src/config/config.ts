import { resolve } from 'node:path'
import type { ConfigBody } from '@windrose/api'
import { filesOfTeam, type RevisionFiles, upgradedFilesOf, upgradedTeamTexts } from '@windrose/config'
import type { Call, Server } from '@windrose/core'
import { ApiError, requireTeam } from '@windrose/core'
import { headRollout } from '../rollouts/ledger.ts'
import { ownRollouts, type RolloutOwner } from '../rollouts/owners.ts'
import { packOwn } from '../rollouts/requests/pack-own.ts'
import { obtainRevisionOf, rolloutBody } from '../rollouts/requests/roll-out.ts'
import { revisionHash } from '../rollouts/revision-cache.ts'
import type { RolloutDriver } from '../rollouts/rollout-driver.ts'

/** Hands out each owner's files in force, so that people and programs can change them without undoing the changes of others. */
export function startConfig(server: Server, rollouts: RolloutDriver): void {
  const { host, routes, served, loader, catchUp, stateDir } = server

  /** The owner's files in force, or those of one of its rollouts. */
  async function read(owner: RolloutOwner, id: string | undefined, call: Call): Promise<ConfigBody> {
    const takesPart = rollouts.unavailable === undefined
    if (takesPart && !(rollouts.isInformed && catchUp.isServed)) {
      throw new ApiError(
        503,
        'this server has not caught up with its fleet: try again in a moment, or ask another server',
      )
    }
    const ledger = takesPart ? rollouts.ledger : []
    const { head, all } = ownRollouts(ledger, owner)
    const named = all.find((rollout) => rollout.id === id && rollout.doneAt !== undefined && rollout.content !== null)
    if (id !== undefined && named === undefined) {
      throw new ApiError(
        404,
        `${JSON.stringify(id)} is not a finished rollout of these files: "windrose history" lists them`,
      )
    }
    const rollout = named ?? head
    const about = {
      server: server.id,
      head: rollout?.id ?? null,
      rollout: rollout ? rolloutBody(rollouts, rollout.id) : null,
    }
    const partOf = (revision: RevisionFiles | undefined): Pick<ConfigBody, 'content' | 'files'> => {
      const files = owner === undefined ? revision?.files : filesOfTeam(revision?.teams, owner)?.files
      if (revision === undefined || files === undefined) return { content: null, files: {} }
      return {
        content: revisionHash({ files }),
        files: owner === undefined ? upgradedFilesOf(revision) : upgradedTeamTexts(files),
      }
    }
    if (named !== undefined) return { ...about, ...partOf(await obtainRevisionOf(rollouts, named)) }
    const content = headRollout(ledger)?.content ?? null
    if (content !== null) {
      const packed = await rollouts.obtain(content)
      if (packed === undefined)
        throw new ApiError(503, 'this server does not have the revision in force yet: ask another server')
      // Until the platform applies, the revisions of teams carry a copy of its own files.
      return {
        ...about,
        ...partOf(packed.revision),
        ...(owner === undefined && head === undefined && { content: null }),
      }
    }
    const { applied } = loader.reloader
    if (applied === undefined || applied.isOwn) {
      return {
        ...about,
        content: null,
        files: owner === undefined ? (await packOwn(host, served.current.compiled, call)).files : {},
      }
    }
    const tried = ledger.find((rollout) => rollout.content === revisionHash(applied))
    // After the loss of the ledger, the saved revision stays in force.
    if (tried === undefined) return { ...about, ...partOf(applied) }
    const why = `the local configuration is in force, but this server serves the revision of rollout ${tried.id} for now`
    throw new ApiError(409, `${why}: try again when the rollout has ended`)
  }

  routes.add('GET /api/v1/config', ({ rollout }, call) => read(undefined, rollout, call))

  routes.add('GET /api/v1/teams/{team}/files', async ({ team, rollout }, call) => {
    requireTeam(served.current.compiled.configuration, team)
    return read(team, rollout, call)
  })

  routes.add('POST /api/v1/config/compare', async ({ machineSettings }) => {
    const { file, machineDigests = {} } = served.current.compiled.configuration
    const differing = Object.keys(machineSettings).filter((key) => machineSettings[key] !== machineDigests[key])
    return { differing, file: resolve(file), stateDir }
  })
}
