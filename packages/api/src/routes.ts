import type * as z from 'zod'
import type { BodyOf, RequestOf } from './route.ts'
import { ALERT_ROUTES } from './routes/alerts.ts'
import { AVAILABILITY_ROUTES } from './routes/availability.ts'
import { CHALLENGE_ROUTES } from './routes/challenges.ts'
import { CONFIG_ROUTES } from './routes/changes/config.ts'
import { ROLLOUT_ROUTES } from './routes/changes/rollouts.ts'
import { CLIENT_ROUTES } from './routes/clients.ts'
import { DEPLOY_ROUTES } from './routes/deploys.ts'
import { DRILL_ROUTES } from './routes/drills.ts'
import { EXPLANATION_ROUTES } from './routes/explanation.ts'
import { HISTORY_ROUTES } from './routes/history.ts'
import { INCIDENT_ROUTES } from './routes/incidents.ts'
import { MONITORING_ROUTES } from './routes/monitoring.ts'
import { OVERRIDE_ROUTES } from './routes/overrides.ts'
import { PUSH_ROUTES } from './routes/pushes.ts'
import { SERVICE_ROUTES } from './routes/services.ts'
import { SESSION_ROUTES } from './routes/session.ts'
import { SOURCE_ROUTES } from './routes/sources.ts'
import { STATUS_ROUTES } from './routes/status.ts'
import { TEAM_ROUTES } from './routes/teams.ts'
import { TRAFFIC_ROUTES } from './routes/traffic.ts'
import { PLAN_ROUTES } from './routes/what-if/plan.ts'
import { REPLAY_ROUTES } from './routes/what-if/replay.ts'
import { SIMULATION_ROUTES } from './routes/what-if/simulation.ts'
import { ZONE_ROUTES } from './routes/zones.ts'

/** All routes of the control API. */
export const ROUTES = {
  ...MONITORING_ROUTES,
  ...SESSION_ROUTES,
  ...STATUS_ROUTES,
  ...SOURCE_ROUTES,
  ...SERVICE_ROUTES,
  ...CLIENT_ROUTES,
  ...INCIDENT_ROUTES,
  ...AVAILABILITY_ROUTES,
  ...EXPLANATION_ROUTES,
  ...SIMULATION_ROUTES,
  ...PLAN_ROUTES,
  ...REPLAY_ROUTES,
  ...HISTORY_ROUTES,
  ...TRAFFIC_ROUTES,
  ...OVERRIDE_ROUTES,
  ...DEPLOY_ROUTES,
  ...DRILL_ROUTES,
  ...CHALLENGE_ROUTES,
  ...PUSH_ROUTES,
  ...ALERT_ROUTES,
  ...ZONE_ROUTES,
  ...ROLLOUT_ROUTES,
  ...CONFIG_ROUTES,
  ...TEAM_ROUTES,
}

/** The method and path of a route, such as `POST /api/v1/drills`. */
export type RouteKey = keyof Rows

/** The request as a client writes it; fields with defaults are optional. */
export type Input<Key extends RouteKey> =
  Rows[Key] extends WithInput<infer Schema> ? OrUndefined<RequestOf<Schema>> : NoInput

/** The request as the server reads it. */
export type ParsedInput<Key extends RouteKey> = Rows[Key] extends WithInput<infer Schema> ? z.output<Schema> : NoInput

/** The body of a successful response. */
export type Output<Key extends RouteKey> = BodyOf<Rows[Key]['output']>

/** The client leaves out the optional fields that are undefined. */
type OrUndefined<Fields> = {
  [Name in keyof Fields]: Fields[Name] | (Record<never, never> extends Pick<Fields, Name> ? undefined : never)
}
type Rows = typeof ROUTES
type WithInput<Schema extends z.ZodType> = { readonly input: Schema }
type NoInput = Readonly<Record<string, never>>
