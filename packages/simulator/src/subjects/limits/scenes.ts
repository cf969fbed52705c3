import {
  cachedPage,
  connectionLimit,
  type OriginLimit,
  quota,
  singleWorker,
  tokenBucket,
} from '../../world/origin-limits.ts'

/** What happens to a pool behind a limit, and what its clients may expect. Times count from the start of the fault. */
export interface LimitScene {
  /** All machines of the pool share what it returns. The spare pool has no limit. */
  readonly limit?: () => OriginLimit
  readonly machines?: number
  /** So many further services have the same addresses and the same check. */
  readonly neighbours?: number
  /** `error` fails one request, and `application` all of one service. Otherwise the machines fail all requests for so many milliseconds. */
  readonly fault?: 'error' | 'application' | number
  /** The fault is a refused connection, and no status 502. */
  readonly isRefusing?: boolean
  /** The fault begins so much later than the others. */
  readonly delayMs?: number
  /** The clients must have left by then. */
  readonly leftByMs?: number
  /** From then on they must have the pool. Without it and `leftByMs`, nobody may move or be paged. */
  readonly backByMs?: number
  readonly forMs: number
}

const MINUTE = 60_000
/** Twice the regular rate. */
const nginx = (status: 429 | 503, machines = 1, burst = 5) => {
  return (): OriginLimit => tokenBucket(24 * machines, burst, status)
}
const usualQuota = (): OriginLimit => quota(100, 15 * MINUTE)
const RESTART = { fault: 10_000, backByMs: 100_000, forMs: 4 * MINUTE }
const DEATH = { fault: MINUTE, leftByMs: 9000, forMs: 20_000 }

/** The scenes with a limit in front of the origins, by name. */
export const LIMIT_SCENES: Readonly<Record<string, LimitScene>> = {
  'one error, limit with 503': { limit: nginx(503), fault: 'error', forMs: 3 * MINUTE },
  'one error, limit with 429': { limit: nginx(429), fault: 'error', forMs: 3 * MINUTE },
  'one error, limit without a burst': { limit: () => tokenBucket(30, 0, 503), fault: 'error', forMs: 3 * MINUTE },
  'a pause of 1 s, limit with 503': { limit: nginx(503), fault: 1000, forMs: 3 * MINUTE },
  'a restart, limit with 503': { limit: nginx(503), ...RESTART },
  'a restart, limit with 429': { limit: nginx(429), ...RESTART },
  'a restart, limit without a burst': { limit: () => tokenBucket(30, 0, 503), ...RESTART },
  'a restart of 12 machines, shared limit with 503': { limit: nginx(503, 12, 25), machines: 12, ...RESTART },
  'a restart of 12 machines, shared limit with 429': { limit: nginx(429, 12, 25), machines: 12, ...RESTART },
  'a quota': { limit: usualQuota, forMs: 20 * MINUTE },
  'a death after the quota is used up': {
    ...{ limit: usualQuota, isRefusing: true, delayMs: 9 * MINUTE },
    ...{ fault: MINUTE, leftByMs: 25_000, forMs: 30_000 },
  },
  'a limit on new connections': { limit: connectionLimit, backByMs: 5 * MINUTE, forMs: 10 * MINUTE },
  'a single worker': { limit: () => singleWorker(50), forMs: 2 * MINUTE },
  'a page that takes 3 s once a minute': { limit: () => cachedPage(MINUTE, 3000), forMs: 10 * MINUTE },
  'a death, no limit': DEATH,
  'a death, limit with 503': { limit: nginx(503), ...DEATH },
  'a death, limit with 429': { limit: nginx(429), ...DEATH },
  'one error of 3 applications, limit with 503': {
    limit: nginx(503),
    neighbours: 2,
    fault: 'error',
    forMs: 3 * MINUTE,
  },
  'one of 3 applications dies, limit with 503': {
    ...{ limit: nginx(503), neighbours: 2 },
    ...{ fault: 'application', leftByMs: 25_000, forMs: 3 * MINUTE },
  },
  'a restart of 3 applications, limit with 503': { limit: nginx(503), neighbours: 2, ...RESTART },
  'a death of 10 applications, no limit': { neighbours: 9, ...DEATH },
  'a restart, no limit': { ...RESTART, isRefusing: true, backByMs: 30_000, forMs: MINUTE },
  'ten minutes down, no limit': {
    ...{ fault: 10 * MINUTE, isRefusing: true },
    ...{ backByMs: 10 * MINUTE + 20_000, forMs: 11 * MINUTE },
  },
}
