import { startProber } from '@windrose/agent'
import { CHECK_DEFAULTS, type Check, HTTP_DEFAULTS, makeProbeTarget } from '@windrose/health'

/** The task of the measured agent. */
export interface AgentOrder {
  readonly kind: 'tcp' | 'http' | 'https'
  readonly port: number
  readonly targets: number
  readonly intervalMs: number
}

/** What the agent has done since the last request for figures. */
export interface AgentFigures {
  readonly cpuSeconds: number
  readonly residentMegabytes: number
  readonly probes: number
  readonly failures: number
  readonly skipped: number
}

process.on('message', (message: AgentOrder | 'figures') => {
  if (message === 'figures') process.send?.(figures())
  else begin(message)
})

let stats: () => { readonly probes: number; readonly failures: number; readonly skipped: number }

function begin({ kind, port, targets, intervalMs }: AgentOrder): void {
  const common = { ...CHECK_DEFAULTS, name: kind, port, intervalMs, timeoutMs: 3000 }
  const check = {
    tcp: { ...common, type: 'tcp' },
    http: { ...common, ...HTTP_DEFAULTS, port, type: 'http', headers: {} },
    https: { ...common, ...HTTP_DEFAULTS, port, type: 'https', headers: {}, verify: false },
  }[kind] as unknown as Check
  const addresses = Array.from({ length: targets }, (_, i) => `127.${20 + (i >> 16)}.${(i >> 8) & 255}.${i & 255}`)
  const prober = startProber({ name: 'bench', random: Math.random, now: Date.now, onStateChange: () => undefined })
  prober.setTargets(
    addresses.map((address) => makeProbeTarget(address, 'ipv4', check)),
    [],
  )
  stats = () => {
    const { results, skipped } = prober.stats()
    return {
      probes: results.success + results.failure + results.inconclusive,
      failures: results.failure + results.inconclusive,
      skipped: Object.values(skipped).reduce((sum, count) => sum + count, 0),
    }
  }
}

function figures(): AgentFigures {
  const { user, system } = process.cpuUsage()
  return { cpuSeconds: (user + system) / 1e6, residentMegabytes: process.memoryUsage.rss() / 2 ** 20, ...stats() }
}
