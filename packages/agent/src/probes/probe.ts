import type { ProbedCheck, ProbeResult, ProbeTarget } from '@windrose/health'
import { ProbeAttempt } from './attempt.ts'
import { probeCommand } from './command.ts'
import { openConnection, succeedWith } from './connection.ts'
import { probeDns } from './dns.ts'
import { probeGrpc } from './http/grpc.ts'
import { probeHttp } from './http/http.ts'
import { tryHosts } from './http/try-hosts.ts'
import { probeIcmp } from './icmp.ts'
import { probeMysql } from './mysql.ts'
import { probePostgres } from './postgres.ts'
import type { ProbeSignal } from './probe-signal.ts'
import type { ProbeHooks, ProbeSurroundings, Probing } from './probing.ts'
import { probeRedis } from './redis.ts'
import { probeTcp } from './tcp.ts'
import { tlsRequestOf } from './tls/connection.ts'

/**
 * Probes a target once, at exactly its address. Never rejects, and takes no longer than the check's timeout,
 * not counting pauses of the process, the reading of its files, and the wait for the turn of its handshake.
 * A check with `impliedHosts` has that time for each name that it tries. If `signal` aborts, the result is inconclusive.
 */
export async function probe(
  target: ProbeTarget,
  surroundings: ProbeSurroundings,
  signal: ProbeSignal,
  hooks: ProbeHooks = {},
): Promise<ProbeResult> {
  const { check } = target
  if (check.type === 'push') return NOT_PROBED
  // The time that the disk takes must not count against the target.
  const loading = surroundings.localFiles.load(check)
  if (loading !== undefined) await loading
  const run = (own: ProbeHooks, host?: string): Promise<ProbeResult> => {
    const attempt = new ProbeAttempt(check.timeoutMs, signal, surroundings.lostMs, surroundings.busyMs)
    begin(attempt, target, check, surroundings, own, host).catch((error: Error) =>
      attempt.giveUp(`cannot run the probe: ${error.message}`),
    )
    return attempt.result
  }
  return checkDuration(await ('impliedHosts' in check ? tryHosts(check, hooks, run) : run(hooks)), check)
}

async function begin(
  attempt: ProbeAttempt,
  { address: name, family, connectTo, site, owner }: ProbeTarget,
  check: ProbedCheck,
  surroundings: ProbeSurroundings,
  { onConnect, onHandshake, reuse }: ProbeHooks,
  host: string | undefined,
): Promise<void> {
  const before = attempt.waitingFor
  attempt.waitingFor = `no address for ${name}`
  attempt.isResolving = true
  const resolved =
    family === 'name' && connectTo === undefined
      ? await surroundings.resolveName(name, attempt)
      : { address: connectTo ?? name }
  attempt.waitingFor = before
  attempt.isResolving = false
  if ('failure' in resolved) attempt.fail(resolved.failure, 'unresolved')
  else if ('ownTrouble' in resolved) attempt.giveUp(resolved.ownTrouble)
  else if (!attempt.isOver)
    await ask(
      { attempt, address: resolved.address, name, host, site, owner, surroundings, onConnect, onHandshake, reuse },
      check,
    )
}

const NOT_PROBED: ProbeResult = {
  outcome: 'inconclusive',
  reason: 'a push check is not probed',
  degraded: false,
  durationMs: 0,
}

async function ask(probing: Probing, check: ProbedCheck): Promise<void> {
  switch (check.type) {
    case 'http':
    case 'https':
      probeHttp(probing, check)
      break
    case 'tcp':
      probeTcp(probing, check)
      break
    case 'tls':
      openConnection(probing, check, { tls: tlsRequestOf(check, undefined, probing) }, (connection) =>
        succeedWith(probing.attempt, 'TLS handshake completed', connection),
      )
      break
    case 'dns':
      probeDns(probing, check)
      break
    case 'grpc':
      probeGrpc(probing, check)
      break
    case 'icmp':
      await probeIcmp(probing, check)
      break
    case 'redis':
      probeRedis(probing, check)
      break
    case 'postgres':
      probePostgres(probing, check)
      break
    case 'mysql':
      probeMysql(probing, check)
      break
    case 'command':
      probeCommand(probing, check)
      break
    default:
      // A newer server may request a type of check that this agent does not have.
      probing.attempt.giveUp(`this agent's version does not support checks of type ${(check as { type: string }).type}`)
  }
}

function checkDuration(result: ProbeResult, { slowerThanMs }: ProbedCheck): ProbeResult {
  if (
    result.outcome !== 'success' ||
    slowerThanMs === undefined ||
    (result.exchangeMs ?? result.durationMs) <= slowerThanMs
  )
    return result
  return { ...result, degraded: true, reason: `${result.reason}; slower than ${slowerThanMs} ms` }
}
