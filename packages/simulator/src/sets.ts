import type { SimulatedHistory } from './history.ts'
import { outageAlone } from './subjects/alarm/alarm.ts'
import { companyHour } from './subjects/alarm/company.ts'
import { splitHistory } from './subjects/alarm/splits.ts'
import { availabilityHistory } from './subjects/availability/histories.ts'
import { blinkHistory, DATABASE_BLINK } from './subjects/blinks/histories.ts'
import { evidenceHistory } from './subjects/gray/evidence.ts'
import { burstHistory, firewallHistory, grayHistory, overloadHistory } from './subjects/gray/histories.ts'
import { pathHistory } from './subjects/gray/paths.ts'
import { severalFaults, singleFault } from './subjects/health/histories.ts'
import { WRITTEN } from './subjects/health/written.ts'
import { limitHistory } from './subjects/limits/limits.ts'
import { EVENTS } from './subjects/night/bad-night.ts'
import { judgedWobble, nightHistory, waitHistory } from './subjects/night/histories.ts'
import { standbyHistory } from './subjects/notices/standby.ts'
import { badDay } from './subjects/pipelines/bad-days.ts'
import { regretHistory } from './subjects/regret/histories.ts'
import { rolesHistory } from './subjects/roles/roles.ts'
import { shareHistory } from './subjects/shares/histories.ts'

/** Histories that are not drawn from all subjects, by the name of their set and a seed. */
export const SETS: Readonly<Record<string, (seed: number) => SimulatedHistory>> = {
  single: singleFault,
  several: severalFaults,
  outages: outageAlone,
  splits: (seed) => splitHistory(seed),
  company: companyHour,
  standby: (seed) => standbyHistory(seed),
  gray: grayHistory,
  paths: (seed) => pathHistory(seed),
  bursts: burstHistory,
  evidence: (seed) => evidenceHistory(seed),
  overloads: (seed) => overloadHistory(seed),
  limits: (seed) => limitHistory(seed),
  regret: regretHistory,
  firewalls: firewallHistory,
  shares: shareHistory,
  availability: (seed) => availabilityHistory(seed),
  roles: (seed) => rolesHistory(seed),
  blinks: (seed) => blinkHistory(seed),
  database: (seed) => blinkHistory(seed, DATABASE_BLINK),
  waits: (seed) => waitHistory(seed),
  night: (seed) => nightHistory(seed, [Object.keys(EVENTS)[seed % Object.keys(EVENTS).length]!]),
  wobbles: judgedWobble,
  deploys: (seed) => badDay(seed),
  written: (seed) => ({ ...Object.values(WRITTEN)[seed % Object.keys(WRITTEN).length]!(), seed }),
}
