import type { Subject } from '../history.ts'
import { HEALTH } from './health/health.ts'

export const SUBJECTS: readonly Subject[] = [HEALTH]
