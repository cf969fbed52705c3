/** The settings that all types of check have. */
export interface CheckCommon {
  /** The check's name in the configuration. Does not affect the probe. */
  readonly name: string
  /** From the start of one probe to the start of the next. */
  readonly intervalMs: number
  /** For the whole probe: name lookup, connection, handshake and answer. Less than the interval. */
  readonly timeoutMs: number
  /** Number of successes in a row after which a target is up. */
  readonly rise: number
  /** Number of failures after which a target is down: in a row, unless `tolerant` is set. */
  readonly fall: number
  /** Maximum random delay of a start, as a share of the interval (0 to 1). */
  readonly jitter: number
  /**
   * If set, failures of an `up` target add up until there are this many successes in a row. So a target that fails every second
   * probe goes down in the end (an idea from gdnsd). 1 is the default.
   */
  readonly tolerant?: number
  /** While nobody can run the check, its last "up" keeps its rank. Default: it ranks as unknown. Does not affect the probe. */
  readonly withoutData?: 'keep'
  /** Delay of the first probe after the agent has started or the check was added. Default: none. */
  readonly initialDelayMs?: number
  /** The interval while the latest results contradict the verdict. Less than the interval. Default: the interval itself. */
  readonly fastIntervalMs?: number
  /** The agent's address from which it sends probes. Default: chosen by the system. */
  readonly sourceAddress?: string
  /** A probe that takes longer and succeeds is reported as degraded. */
  readonly slowerThanMs?: number
  /** Maximum number of probes of this check that run at the same time in one agent. Default: the limit of the agent. */
  readonly maxConcurrent?: number
  /** Maximum number of probes of this check that one agent starts per second. Default: no limit. */
  readonly maxRate?: number
}

/** A check that connects to a port. */
export interface PortCheck extends CheckCommon {
  /** 1 to 65535. */
  readonly port: number
  /** Sends a PROXY protocol header first, as for a connection that the proxy itself makes. */
  readonly proxyProtocol?: 'v1' | 'v2'
}
