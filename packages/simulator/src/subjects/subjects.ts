import type { Subject } from '../history.ts'
import { ALARM } from './alarm/alarm.ts'
import { ALIASES } from './aliases/aliases.ts'
import { CLIENTS } from './clients/clients.ts'
import { HEALTH } from './health/health.ts'
import { DEPLOYS, INSTRUCTIONS } from './instructions/instructions.ts'
import { PIPELINES } from './pipelines/pipelines.ts'
import { ROLLOUTS } from './rollouts/rollouts.ts'
import { DAYS, LEASES, LISTS, READINGS } from './sources/sources.ts'
import { START } from './start/start.ts'
import { TEAM_FILES } from './teams/teams.ts'

/** All subjects that a history may draw. */
export const SUBJECTS: readonly Subject[] = [
  HEALTH,
  CLIENTS,
  LEASES,
  LISTS,
  READINGS,
  DAYS,
  START,
  INSTRUCTIONS,
  DEPLOYS,
  ALIASES,
  ROLLOUTS,
  TEAM_FILES,
  ALARM,
  PIPELINES,
]
