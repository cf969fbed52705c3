import { type ChildProcess, execFileSync, fork } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import type { Goal, Section } from '../report/section.ts'
import type { AgentFigures, AgentOrder } from './agent-process.ts'
import { freePort } from './redis-process.ts'

/** One core cannot make 1,000 TLS handshakes a second, at the origin or at the agent. They would queue until all probes time out. */
const TARGETS = { tcp: 10_000, http: 10_000, https: 1000 } as const
/** The share of the due probes that must pass. Jitter moves a few across the ends of the measurement. */
const PASSED_MIN = 0.98
const INTERVAL_MS = 10_000
const SETTLE_S = 15
const MEASURE_S = 30
const AGENT_CORE = '1'
const ORIGIN_CORE = '0'

/** Measures what an agent with very many checks needs. The agent has one core, and its targets have the other. */
export async function agentCapacity(say: (line: string) => void): Promise<Section> {
  const folder = mkdtempSync(join(tmpdir(), 'windrose-bench-agent-'))
  const rows: string[][] = []
  const goals: Goal[] = []
  let flaw: string | undefined
  try {
    for (const kind of ['tcp', 'http', 'https'] as const) {
      const endpoints = TARGETS[kind].toLocaleString('en')
      say(`${endpoints} ${kind} checks every ${INTERVAL_MS / 1000} s`)
      const figures = await measure(folder, kind)
      const cpu = (figures.cpuSeconds / MEASURE_S) * 100
      const due = (TARGETS[kind] * MEASURE_S * 1000) / INTERVAL_MS
      flaw ??= flawOfProbes(kind, due, figures)
      rows.push([
        kind,
        endpoints,
        `${cpu.toFixed(0)} %`,
        `${((figures.cpuSeconds / figures.probes) * 1e6).toFixed(0)} us`,
        figures.residentMegabytes.toFixed(0),
        String(due),
        String(figures.probes),
        String(figures.failures),
        String(figures.skipped),
      ])
      if (kind === 'https') continue
      goals.push({ what: `CPU of an agent, ${kind}`, value: cpu, max: 60, unit: ' %' })
      goals.push({ what: `memory of an agent, ${kind}`, value: figures.residentMegabytes, max: 250, unit: ' MB' })
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
  return {
    title: 'An agent with many checks',
    text: `Each endpoint is checked every ${INTERVAL_MS / 1000} s, for ${MEASURE_S} s; every probe on a fresh connection, https with a whole
handshake (P-256, without verifying the certificate). CPU is of the agent's process, in percent of one core.`,
    columns: ['check', 'endpoints', 'CPU', 'CPU a probe', 'resident MB', 'due', 'probes', 'failed', 'skipped'],
    rows,
    goals,
    flaw,
  }
}

/** All origins are healthy, so failed or missing probes mean that the run has measured an overload. */
export function flawOfProbes(
  kind: AgentOrder['kind'],
  due: number,
  { probes, failures }: AgentFigures,
): string | undefined {
  const passed = probes - failures
  if (passed >= PASSED_MIN * due) return undefined
  return `only ${passed} of ${due} due ${kind} probes passed, so the origin or the agent fell behind: use an idle machine`
}

async function measure(folder: string, kind: AgentOrder['kind']): Promise<AgentFigures> {
  const port = await freePort()
  const origin = await startOrigin(folder, kind, port)
  const agent = pinned('./agent-process.js', [], AGENT_CORE)
  try {
    const order: AgentOrder = { kind, port, targets: TARGETS[kind], intervalMs: INTERVAL_MS }
    agent.send(order)
    await pause(SETTLE_S * 1000)
    const before = await figuresOf(agent)
    await pause(MEASURE_S * 1000)
    const after = await figuresOf(agent)
    return {
      cpuSeconds: after.cpuSeconds - before.cpuSeconds,
      residentMegabytes: after.residentMegabytes,
      probes: after.probes - before.probes,
      failures: after.failures - before.failures,
      skipped: after.skipped - before.skipped,
    }
  } finally {
    agent.kill()
    origin.kill()
  }
}

async function startOrigin(folder: string, kind: AgentOrder['kind'], port: number): Promise<ChildProcess> {
  const key = join(folder, 'key.pem')
  const cert = join(folder, 'cert.pem')
  if (kind === 'https') {
    const curve = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes']
    const names = ['-subj', '/CN=bench', '-days', '2', '-keyout', key, '-out', cert]
    execFileSync('openssl', ['req', '-x509', ...curve, ...names], { stdio: 'ignore' })
  }
  const origin = pinned('./origin-process.js', [kind, String(port), key, cert], ORIGIN_CORE)
  await new Promise((resolve) => origin.once('message', resolve))
  return origin
}

function pinned(module: string, args: readonly string[], core: string): ChildProcess {
  const child = fork(fileURLToPath(new URL(module, import.meta.url)), args, { execArgv: [] })
  execFileSync('taskset', ['-apc', core, String(child.pid)], { stdio: 'ignore' })
  return child
}

function figuresOf(agent: ChildProcess): Promise<AgentFigures> {
  const figures = new Promise<AgentFigures>((resolve) => agent.once('message', (message) => resolve(message as never)))
  agent.send('figures')
  return figures
}
