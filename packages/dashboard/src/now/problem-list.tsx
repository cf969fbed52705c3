import type { StatusBody } from '@windrose/api'
import { clock, listLosses } from '@windrose/api'
import type { JSX } from 'preact'

/** What to do about each kind of problem. */
const ADVICE: Readonly<Record<string, string>> = {
  service_unhealthy: 'Restore an endpoint. If only the check is wrong: windrose override set SERVICE up --reason TEXT',
  service_unresolved: 'Fix the resolver or the alias name, or add an endpoint to the service.',
  service_drained: 'Undrain the site or add endpoints elsewhere before you shut it down.',
  alias_failing: 'Fix the resolver or the alias name.',
  host_left_out: 'Remove the name from the zone, or from the source that lists it.',
  source_failing: 'Fix the source. Its last list of endpoints is still in use.',
  server_lacks_endpoints: 'Upgrade that server.',
  revision_not_served: 'Repair what that server names and reload it, or apply another revision.',
  revision_not_saved: 'Free disk space in the state directory.',
  sources_not_saved: 'Free disk space in the state directory.',
  site_lost: 'Restore the site or its network. Drain it first to prevent automatic failback.',
  endpoints_unconfirmed: 'Fix the check, or let a server or agent in another location reach the endpoints.',
  checks_not_running: 'Fix the cause on that machine. Until then it does not vote on these targets.',
  clock_wrong: 'Fix NTP on that machine. Scheduled drains depend on its clock.',
  guarantee_broken: 'End the drain, restore the endpoints, or change the policy. Details: windrose check',
  guarantee_unproven: 'It may hold or not. Narrow the guarantee, or add a fence. Details: windrose check',
  delegation: 'Fix the records in the parent zone, or the name server. Details: windrose check',
  site_full: 'Add capacity, or drain less important services.',
  cut_off: "Check this server's network. The other servers decide until it is back.",
  stores_lost: 'DNS keeps answering. Restart Redis, or restore the network to it.',
  store_refuses: 'Check the memory, disk and ACL of Redis.',
  witness_lost: 'Restart it. If it was decommissioned, it leaves this list after a day.',
  name_in_use: 'Give each server its own health.name, then restart it.',
  servers_differ: 'Load the same configuration on all servers: windrose reload',
  state_not_saved: 'Free disk space, or fix the permissions of the state directory.',
  xdp_unused: 'Queries are left to the sockets, or their answers may be lost. Do what the message says.',
  unexpected_error: 'Report the error from the log, and restart this server.',
  tokens_unusable: 'Fix the token file. The token in the state directory still works.',
  migration_failed: 'Recreate the missing overrides, then restart this server.',
  nothing_to_probe: "Compare the agent's --namespace and --store with those of the servers.",
  key_ends: 'Create the next key: windrose keys dnssec rollover',
  primary_failing: 'Fix this primary, or remove it from the zone. The others keep the zone current.',
  zone_not_refreshed: 'Check the primary and the network to it. The last copy is still served.',
}

/** Each cause with its consequences, then the other problems, worst first. All have advice. */
export function ProblemList({ status }: { readonly status: StatusBody }): JSX.Element {
  const { causes, problems, config, now } = status
  const item = (problem: StatusBody['problems'][number], below?: JSX.Element): JSX.Element => {
    const { level, kind, subject, message, since } = problem
    return (
      <li key={`${kind} ${subject}`}>
        <p>
          <b class={level === 'error' ? 'harm' : ''}>{level === 'error' ? 'Critical' : 'Warning'}</b> {message}{' '}
          <span class="faint whole">since {clock(since, Date.parse(now))}</span>
        </p>
        <small>{ADVICE[kind]}</small>
        {below}
      </li>
    )
  }
  return (
    <ul class="problems">
      {causes.map((cause) => item(cause, <ul>{cause.problems.map((i) => item(problems[i]!))}</ul>))}
      {problems.filter((_, i) => !causes.some((cause) => cause.problems.includes(i))).map((problem) => item(problem))}
      {config.lastError !== undefined && (
        <li>
          <p>
            <b>Warning</b> the last reload failed: {config.lastError.message}
          </p>
          <small>The previous revision is still active. Fix the file, then run: windrose reload</small>
        </li>
      )}
    </ul>
  )
}

/** What users would miss if one more thing failed. */
export function NextLoss({ losses }: Pick<StatusBody, 'losses'>): JSX.Element {
  const impact = new Map<string, string[]>()
  for (const { of, missing, unknown } of losses) {
    const why = unknown ? `unknown: ${unknown}` : missing.join('; ')
    if (why !== '') impact.set(why, [...(impact.get(why) ?? []), of])
  }
  if (impact.size === 0) return <p>All services survive the loss of any one site.</p>
  return (
    <ul class="problems">
      {[...impact].map(([why, lost]) => (
        <li key={why}>
          If you lose <b>{listLosses(lost)}</b>
          <small>{why}</small>
        </li>
      ))}
    </ul>
  )
}
