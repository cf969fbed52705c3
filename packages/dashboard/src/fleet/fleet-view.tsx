import type { StatusBody } from '@windrose/api'
import { countWords, duration, printBuild } from '@windrose/api'
import type { JSX } from 'preact'
import { Answer } from '../client/answer.tsx'
import { describeRate } from '../service/answers-chart.tsx'
import { fleetHeadline } from './headline.ts'

/** Shows whether all servers give the same answers, and which processes check the endpoints. */
export function FleetView({ status }: { readonly status: StatusBody }): JSX.Element {
  const { servers, agents, stores, config, now } = status
  const own = servers[0]?.revision
  return (
    <>
      <Answer isHurt={false} {...fleetHeadline(status)} />
      <div class="wide stack">
        <section>
          <div class="head">
            <h2>Servers</h2>
            <span class="note">Lost: a buffer was full, or the answer could not be sent. Mean of the last minute</span>
          </div>
          <table class="cards">
            <thead>
              <tr>
                <th>Server</th>
                <th>Answers</th>
                <th class="n">Queries</th>
                <th class="n">Lost</th>
                <th>Configuration</th>
                <th>Checks</th>
                <th>Sees otherwise than max</th>
                <th>Version</th>
              </tr>
            </thead>
            <tbody>
              {servers.map(({ vantage, name, answersAlike, revision, dashboard, ...server }, index) => (
                <tr key={`${vantage}/${name}`}>
                  <td>
                    {index > 0 && dashboard !== null ? (
                      <a class="row" href={`${dashboard}/#fleet`}>
                        {name}
                      </a>
                    ) : (
                      <b>{name}</b>
                    )}
                    <small>{index === 0 ? `${vantage}, this one` : vantage}</small>
                  </td>
                  <td data-label="Answers" class={answersAlike === false ? 'harm' : ''}>
                    {ALIKE[String(answersAlike)]}
                  </td>
                  <td class="n" data-label="Queries">
                    {describeQueries(server.queriesPerSecond?.answered)}
                  </td>
                  <td class={server.queriesPerSecond?.lost ? 'n harm' : 'n'} data-label="Lost">
                    {describeQueries(server.queriesPerSecond?.lost)}
                  </td>
                  <td data-label="Configuration">
                    <span class="mono">{revision}</span>
                    {revision !== own && <small>another one</small>}
                  </td>
                  <WitnessCells {...server} />
                  <td data-label="Version">{printBuild(server)}</td>
                </tr>
              ))}
            </tbody>
          </table>
          {config.lastError !== undefined && (
            <>
              <p class="note">Why this server refused the newest configuration:</p>
              <pre>{describeRefusal(config.lastError)}</pre>
            </>
          )}
        </section>
        {agents.length > 0 && (
          <section>
            <div class="head">
              <h2>Agents</h2>
              <span class="note">Skipped: probes that were due and not made, last hour</span>
            </div>
            <table class="cards">
              <thead>
                <tr>
                  <th>Agent</th>
                  <th class="n">Targets</th>
                  <th class="n">Skipped</th>
                  <th>Checks</th>
                  <th>Sees otherwise than max</th>
                  <th>Version</th>
                </tr>
              </thead>
              <tbody>
                {agents.map(({ vantage, name, targets, skipped, ...agent }) => (
                  <tr key={`${vantage}/${name}`}>
                    <td>
                      <b>{name}</b>
                      <small>{vantage}</small>
                    </td>
                    <td class="n" data-label="Targets">
                      {targets.toLocaleString('en')}
                    </td>
                    <td class="n" data-label="Skipped">
                      {skipped?.toLocaleString('en') ?? 'not known'}
                    </td>
                    <WitnessCells {...agent} />
                    <td data-label="Version">{printBuild(agent)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
        )}
        <div class="halves">
          <section>
            <h2>Stores</h2>
            {stores.length === 0 && <p class="faint">None: this server shares nothing with others.</p>}
            <ul class="problems">
              {stores.map(({ store, up, since, reason }) => (
                <li key={store}>
                  <b class={up ? '' : 'harm'}>{up ? 'up' : 'down'}</b> <span class="mono">{store}</span>{' '}
                  <span class="faint">for {duration(Date.parse(now) - Date.parse(since))}</span>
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
const ALIKE: Readonly<Record<string, string>> = { true: 'as this one', false: 'differently', null: 'not known' }

function describeQueries(rate: number | null | undefined): string {
  return rate == null ? 'not known' : `${describeRate(rate)}/s`
}

type Witness = Pick<StatusBody['agents'][number], 'state' | 'heardSecondsAgo' | 'disagreesOn' | 'disagreesOnMore'>

/** Whether a process takes part in the checks, and where it disagrees. */
function WitnessCells({ state, heardSecondsAgo, disagreesOn, disagreesOnMore }: Witness): JSX.Element {
  return (
    <>
      <td data-label="Checks" class={state === 'voting' ? '' : 'harm'}>
        {describeState(state, heardSecondsAgo)}
      </td>
      <td data-label="Sees otherwise">
        {disagreesOn.length === 0 && (state === 'voting' ? 'nothing' : 'not known')}
        {disagreesOn.map((endpoint) => (
          <div key={endpoint}>{endpoint}</div>
        ))}
        {disagreesOnMore > 0 && <small>and {countWords(disagreesOnMore, 'more endpoint')}</small>}
      </td>
    </>
  )
}

function describeState(state: Witness['state'], heardSecondsAgo: number | null): string {
  if (state === 'voting') return 'voting'
  if (state === 'cut off') return 'cut off from the network: it does not vote'
  return heardSecondsAgo === null ? 'silent' : `silent for ${duration(heardSecondsAgo * 1000)}`
}

function describeRefusal({ message, problems }: NonNullable<StatusBody['config']['lastError']>): string {
  const lines = problems.map((one) => `${one.file}:${one.line}:${one.column}: ${one.message}`)
  return (lines.length === 0 ? [message] : lines).join('\n')
}

/** What a database knows of an address, by its precision. */
const KNOWS = { city: 'regions or cities', country: 'only countries', asn: 'only networks' } as const

/** The data that clients are located by. */
function Geography({ geo }: Pick<StatusBody, 'geo'>): JSX.Element {
  return (
    <section>
      <h2>Geography</h2>
      {geo.databases.length === 0 && <p class="faint">No database: no service needs to know where clients are.</p>}
      <ul class="problems">
        {geo.databases.map(({ file, precision, ageDays }) => (
          <li key={file}>
            <b>{countWords(Math.floor(ageDays), 'day')} old</b>, knows {KNOWS[precision]}
            <small>{file}</small>
          </li>
        ))}
        {geo.networks.map(({ prefix, sites, until, comment }) => (
          <li key={prefix}>
            <span class="mono">{prefix}</span> goes to {sites.join(', ')} until {until.slice(0, 16).replace('T', ' ')}
            <small>{comment}</small>
          </li>
        ))}
      </ul>
    </section>
  )
}
