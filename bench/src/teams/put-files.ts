import { controlCall } from '../measure/control-call.ts'
import type { RunningPeer } from '../peers/peer.ts'
import { filesOfTeam, type TeamState } from './company.ts'

/** Applies a team's files with one request, and returns the id of the rollout. Throws unless the rollout is done. */
export async function putFiles(server: RunningPeer, state: TeamState): Promise<string> {
  const path = `/teams/t${state.team}/files`
  const ended = (await controlCall(server, 'PUT', path, { files: filesOfTeam(state) })) as { id: string; phase: string }
  if (ended.phase !== 'done') throw new Error(`PUT ${path}: ${JSON.stringify(ended)}`)
  return ended.id
}
