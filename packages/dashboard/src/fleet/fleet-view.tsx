import type { StatusBody } from '@windrose/api'
import { formatBuild } from '@windrose/api'
import { formatClock, rolloutOutcome } from '@windrose/messages'
import { formatCount, formatNumber, formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { useResponse } from '../client/use-response.ts'
import { useFirstRows, worstFirst } from '../common/first-rows.tsx'
import { MainMessage } from '../common/main-message.tsx'
import { describeRate } from '../service/hour-chart.tsx'
import { fleetHeadline } from './headline.ts'

/** Shows whether all servers give the same answers, and which processes check the endpoints. */
export function FleetView({ status }: { readonly status: StatusBody }): JSX.Element {
  const { servers, agents, stores, config, now } = status
  const own = servers[0]?.revision
  const isOwn = (vantage: string, name: string): boolean => vantage === servers[0]?.vantage && name === servers[0].name
  return (
    <>
      <MainMessage isHurt={false} {...fleetHeadline(status)} />
      <div class="wide stack">
        <section>
          <div class="head">
            <h2>Servers</h2>
            <span class="note">Rates are one-minute averages. Dropped: a buffer was full, or sending failed.</span>
          </div>
          <table class="cards">
            <thead>
              <tr>
                <th>Server</th>
                <th>In sync</th>
                <th class="n">Queries</th>
                <th class="n">Dropped</th>
                <th>Configuration</th>
                <th>Health checks</th>
                <th>Disagreements</th>
                <th>Version</th>
              </tr>
            </thead>
            <tbody>
              {worstFirst(
                servers,
                (server) =>
                  severity(server) + Number(server.answersAlike !== true) + Number(!!server.queriesPerSecond?.lost),
              ).map(({ vantage, name, answersAlike, revision, dashboard, ...server }) => (
                <tr key={`${vantage}/${name}`}>
                  <td>
                    {!isOwn(vantage, name) && dashboard !== null && server.state !== 'silent' ? (
                      <a class="row" href={`${dashboard}/#fleet`}>
                        {name}
                      </a>
                    ) : (
                      <b>{name}</b>
                    )}
                    <small>{isOwn(vantage, name) ? `${vantage}, this server` : vantage}</small>
                  </td>
                  <td data-label="In sync" class={answersAlike === false ? 'harm' : ''}>
                    {ALIKE[String(answersAlike)]}
                  </td>
                  <td class="n" data-label="Queries">
                    {describeQueries(server.queriesPerSecond?.answered)}
                  </td>
                  <td class={server.queriesPerSecond?.lost ? 'n harm' : 'n'} data-label="Dropped">
                    {describeQueries(server.queriesPerSecond?.lost)}
                  </td>
                  <td data-label="Configuration">
                    <span class="mono">{revision}</span>
                    {revision !== own && <small class="harm">differs</small>}
                  </td>
                  <WitnessCells {...server} />
                  <td data-label="Version">{formatBuild(server)}</td>
                </tr>
              ))}
            </tbody>
          </table>
          {config.lastError !== undefined && (
            <>
              <p class="note">This server rejected the latest configuration:</p>
              <pre>{describeRefusal(config.lastError)}</pre>
            </>
          )}
        </section>
        <RevisionList now={now} />
        {agents.length > 0 && (
          <section>
            <div class="head">
              <h2>Agents</h2>
              <span class="note">Skipped: probes that were due but did not run in the last hour.</span>
            </div>
            <table class="cards">
              <thead>
                <tr>
                  <th>Agent</th>
                  <th class="n">Targets</th>
                  <th class="n">Skipped</th>
                  <th>Health checks</th>
                  <th>Disagreements</th>
                  <th>Version</th>
                </tr>
              </thead>
              <tbody>
                {worstFirst(agents, severity).map(({ vantage, name, targets, skipped, ...agent }) => (
                  <tr key={`${vantage}/${name}`}>
                    <td>
                      <b>{name}</b>
                      <small>{vantage}</small>
                    </td>
                    <td class="n" data-label="Targets">
                      {formatNumber(targets)}
                    </td>
                    <td class="n" data-label="Skipped">
                      {skipped == null ? 'unknown' : formatNumber(skipped)}
                    </td>
                    <WitnessCells {...agent} />
                    <td data-label="Version">{formatBuild(agent)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
        <div class="halves">
          <section>
            <h2>Stores</h2>
            {stores.length === 0 && <p class="faint">No store is configured.</p>}
            <ul class="problems">
              {worstFirst(stores, ({ up, reason }) => (up ? reason !== '' : 2)).map(({ store, up, since, reason }) => (
                <li key={store}>
                  <b class={up ? '' : 'harm'}>{up ? 'up' : 'down'}</b> <span class="mono">{store}</span>{' '}
                  <span class="faint">for {formatRoughDuration(Date.parse(now) - Date.parse(since))}</span>
                  <small>{reason}</small>
                </li>
              ))}
            </ul>
          </section>
          <Geography geo={status.geo} />
        </div>
      </div>
    </>
  )
}

/** The text for each value of `answersAlike`. */
const ALIKE: Readonly<Record<string, string>> = { true: 'yes', false: 'no', null: 'unknown' }

function describeQueries(rate: number | null | undefined): string {
  return rate == null ? 'unknown' : `${describeRate(rate)}/s`
}

type Witness = Pick<StatusBody['agents'][number], 'state' | 'heardSecondsAgo' | 'disagreesOn' | 'disagreesOnMore'>

function severity({ state, disagreesOn }: Witness): number {
  return state === 'voting' ? Number(disagreesOn.length > 0) : 4
}

/** Whether a process takes part in the checks, and where it disagrees. */
function WitnessCells({ state, heardSecondsAgo, disagreesOn, disagreesOnMore }: Witness): JSX.Element {
  return (
    <>
      <td data-label="Health checks" class={state === 'voting' ? '' : 'harm'}>
        {describeState(state, heardSecondsAgo)}
      </td>
      <td data-label="Disagreements">
        {disagreesOn.length === 0 && (state === 'voting' ? 'none' : 'unknown')}
        {disagreesOn.map((endpoint) => (
          <div key={endpoint}>{endpoint}</div>
        ))}
        {disagreesOnMore > 0 && <small>and {formatCount(disagreesOnMore, 'more endpoint')}</small>}
      </td>
    </>
  )
}

function describeState(state: Witness['state'], heardSecondsAgo: number | null): string {
  if (state === 'voting') return 'voting'
  if (state === 'cut off') return 'cut off, not voting'
  return heardSecondsAgo === null ? 'no heartbeat' : `last heartbeat ${formatRoughDuration(heardSecondsAgo * 1000)} ago`
}

function describeRefusal({ message, problems }: NonNullable<StatusBody['config']['lastError']>): string {
  const lines = problems.map((problem) => `${problem.file}:${problem.line}:${problem.column}: ${problem.message}`)
  return (lines.length === 0 ? [message] : lines).join('\n')
}

/** What a database knows of an address, by its precision. */
const KNOWS = { city: 'City', country: 'Country', asn: 'ASN' } as const

/** The data that clients are located by. */
function Geography({ geo }: Pick<StatusBody, 'geo'>): JSX.Element {
  return (
    <section>
      <h2>Geo databases</h2>
      {geo.databases.length === 0 && <p class="faint">None: no service steers by location.</p>}
      <ul class="problems">
        {geo.databases.map(({ file, precision, ageDays }) => (
          <li key={file}>
            <b>{KNOWS[precision]} database</b>, {formatCount(Math.floor(ageDays), 'day')} old
            <small>{file}</small>
          </li>
        ))}
        {geo.networks.map(({ prefix, sites, until, comment }) => (
          <li key={prefix}>
            <span class="mono">{prefix}</span> goes to {sites.join(', ')} until {until.slice(0, 16).replace('T', ' ')}
            <small>{comment}</small>
          </li>
        ))}
        {geo.networksLeftOut > 0 && <li class="faint">and {formatCount(geo.networksLeftOut, 'more network')}</li>}
      </ul>
    </section>
  )
}

/** What was applied and rolled back, newest first. Nothing is shown where `windrose apply` was never used. */
function RevisionList({ now }: Pick<StatusBody, 'now'>): JSX.Element | null {
  // Asks again every ten seconds: a rollout that is refused changes nothing in the status.
  const { body, isOld } = useResponse('GET /api/v1/rollouts', {}, `${Math.floor(Date.parse(now) / 10_000)}`)
  const [rollouts, more] = useFirstRows(body?.rollouts ?? [], 5, 'revisions')
  if (rollouts.length === 0) return null
  return (
    <section aria-busy={isOld}>
      <div class="head">
        <h2>Revisions</h2>
        <span class="note">Return to one with windrose rollback --to ID.</span>
      </div>
      <ul class="problems">
        {rollouts.map((rollout) => (
          <li key={rollout.id}>
            <b>{rollout.reason || 'No reason given'}</b>{' '}
            <span class={rollout.aborted ? 'harm' : ''}>
              {rolloutOutcome(rollout)}
              {rollout.id === body?.head && ', in force'}
            </span>
            <small>
              {rollout.kind} <span class="mono">{rollout.id}</span>
              {rollout.team !== undefined && ` of team ${rollout.team}`} by {rollout.author || 'unknown'},{' '}
              {formatClock(rollout.startedAt, Date.parse(now))} UTC
            </small>
            {rollout.plan !== '' && (
              <details>
                <summary>Plan</summary>
                <pre>{rollout.plan}</pre>
              </details>
            )}
          </li>
        ))}
      </ul>
      {more}
    </section>
  )
}
