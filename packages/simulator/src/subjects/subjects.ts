import type { Subject } from '../history.ts'
import { HEALTH } from './health/health.ts'
import { START } from './start/start.ts'

export const SUBJECTS: readonly Subject[] = [HEALTH, START]
