import type { StatusBody } from '@windrose/api'
import { duration, listLosses } from '@windrose/api'
import type { JSX } from 'preact'

/** What to do about each kind of problem. */
const ADVICE: Readonly<Record<string, string>> = {
  service_unhealthy: 'Repair one endpoint. If only the check is wrong: windrose override set SERVICE up --reason TEXT',
  service_unresolved: 'Repair the resolver or the name of the alias, or add an endpoint to the service.',
  service_drained: 'End a drain, or add endpoints, before the drained site is switched off.',
  alias_failing: 'Repair the resolver, or correct the name of the alias.',
  site_lost: 'Repair the site or the network to it. Drain it first if it must not get users as soon as it is back.',
  endpoints_unconfirmed: 'Repair the check, or let a server or agent at another place reach the endpoints.',
  checks_not_running: 'Repair what the message names, on that machine. It does not vote on these targets meanwhile.',
  clock_wrong: 'Repair NTP on that machine. Timed drains begin and end by its clock.',
  delegation: 'Correct the records at the parent zone, or repair the name server. Details: windrose check',
  site_full: 'Add capacity, or drain services that matter less.',
  cut_off: "Look at this server's own network. Other servers decide meanwhile.",
  stores_lost: 'Answers go on. Start the store again, or repair the network to it.',
  store_refuses: 'Check memory, disk and access rights of the store.',
  witness_lost: 'Start it again. If it is gone for good, nothing is left to do: it is forgotten after a day.',
  name_in_use: 'Give each server its own health.name, then restart it.',
  servers_differ: 'Load the same configuration on all servers: windrose reload',
  state_not_saved: 'Make room on the disk, or correct the rights of the state directory.',
  unexpected_error: 'Report the error in the log, and restart this server.',
  tokens_unusable: 'Correct the token file. The token in the state directory still works.',
  migration_failed: 'Make the missing overrides again, as the message says, then restart this server.',
  nothing_to_probe: 'Compare --namespace and --store of the agent with those of the servers.',
  key_ends: 'Make the next key: windrose keys dnssec rollover',
  primary_failing: 'Repair this primary, or remove it from the zone. The others keep the copy current.',
  zone_not_refreshed: 'Look at the primary, and the network to it. The last copy is served meanwhile.',
}

/** Each cause with its consequences, then the other problems, worst first. All have advice. */
export function ProblemList({ status }: { readonly status: StatusBody }): JSX.Element {
  const { causes, problems, config, now } = status
  const item = (problem: StatusBody['problems'][number], below?: JSX.Element): JSX.Element => {
    const { level, kind, subject, message, since } = problem
    const urgent = kind === 'endpoints_unconfirmed' ? 'Look now' : 'Users affected'
    return (
      <li key={`${kind} ${subject}`}>
        <p>
          <b class={level === 'error' ? 'harm' : ''}>{level === 'error' ? urgent : 'Look today'}</b> {message}
          <span class="faint"> for {duration(Date.parse(now) - Date.parse(since))}</span>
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
            <b>Look today</b> the last reload failed: {config.lastError.message}
          </p>
          <small>The revision before it is served. Correct the file, then: windrose reload</small>
        </li>
      )}
    </ul>
  )
}

/** What users would miss if one more thing failed. */
export function NextLoss({ losses }: Pick<StatusBody, 'losses'>): JSX.Element {
  const impact = new Map<string, string[]>()
  for (const { of, missing, unknown } of losses) {
    const why = unknown ? `not known: ${unknown}` : missing.join('; ')
    if (why !== '') impact.set(why, [...(impact.get(why) ?? []), of])
  }
  if (impact.size === 0) return <p>Any one site may fail now, and all services stay up.</p>
  return (
    <dl class="facts">
      {[...impact].map(([why, lost]) => (
        <div key={why}>
          <dt>{listLosses(lost)}</dt>
          <dd>{why}</dd>
        </div>
      ))}
    </dl>
  )
}
