import type { StatusBody, ZoneBody, ZonesBody } from '@windrose/api'
import type { Headline } from '@windrose/messages'
import { statusHeadline } from '@windrose/messages'
import { formatCount, formatList, formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { MainMessage } from '../common/main-message.tsx'

/** Shows each zone with its serial, its transfers and its DNSSEC keys. */
export function ZonesView({ status }: { readonly status: StatusBody }): JSX.Element {
  // A transfer changes the serial without an event, so the zones are requested every ten seconds.
  const { body, error, isOld } = useResponse(
    'GET /api/v1/zones',
    {},
    `${changeMarkOf(status)} ${status.now.slice(0, 18)}`,
  )
  if (body === undefined) return <MainMessage isHurt={false} heading="Zones" lead={error ?? 'Loading …'} />
  return (
    <>
      <MainMessage {...zonesHeadline(body, status)} isOld={isOld} />
      {body.zones.length > 0 && (
        <section class="wide" aria-busy={isOld}>
          <table class="cards">
            <thead>
              <tr>
                <th>Zone</th>
                <th>Serial</th>
                <th>Source</th>
                <th>Outgoing transfers</th>
                <th>DNSSEC keys</th>
              </tr>
            </thead>
            <tbody>
              {body.zones.map((zone) => (
                <ZoneRow key={zone.zone} body={zone} now={Date.parse(status.now)} />
              ))}
            </tbody>
          </table>
          {body.zonesLeftOut > 0 && <p class="note">{formatCount(body.zonesLeftOut, 'more zone')} not listed.</p>}
        </section>
      )}
    </>
  )
}

function ZoneRow({ body, now }: { readonly body: ZoneBody; readonly now: number }): JSX.Element {
  const { zone, serial, records, steered, primaries, refreshedAt, secondaries, keys, problems } = body
  return (
    <tr>
      <td>
        <b>{zone.replace(/(.)\.$/, '$1')}</b>
        <small>
          {formatCount(records, 'record')}, {formatCount(steered, 'steered name')}
        </small>
        {/* The errors of primaries stand next to their addresses. */}
        {!primaries.some(({ error }) => error) &&
          problems.map(({ message }) => (
            <small key={message} class="harm">
              {message}
            </small>
          ))}
      </td>
      <td data-label="Serial" class={serial === null ? 'harm' : ''}>
        {serial ?? 'not served'}
        {refreshedAt !== null && <small>refreshed {formatRoughDuration(now - Date.parse(refreshedAt))} ago</small>}
      </td>
      <td data-label="Source">
        {primaries.length === 0 && 'zone file'}
        {primaries.map((primary) => (
          <div key={formatAddress(primary)}>
            primary {formatAddress(primary)}
            <small class="harm">{primary.error}</small>
          </div>
        ))}
      </td>
      <td data-label="Outgoing transfers">
        {secondaries === null ? 'off' : secondaries.needsTsig ? 'on, with TSIG' : 'on, without TSIG'}
        {secondaries?.notify.map((to) => (
          <small key={formatAddress(to)}>notifies {formatAddress(to)}</small>
        ))}
      </td>
      <td data-label="DNSSEC keys">
        {keys.length === 0 && 'unsigned'}
        {keys.map(({ tag, role, algorithm, isSigning, removedAt }) => (
          <div key={tag}>
            {role} {tag}, {isSigning ? 'active' : 'published'}
            <small>
              {algorithm}
              {removedAt !== null && `, until ${removedAt.slice(0, 10)}`}
            </small>
          </div>
        ))}
      </td>
    </tr>
  )
}

function formatAddress({ address, port }: { readonly address: string; readonly port: number }): string {
  return port === 53 ? address : `${address} port ${port}`
}

/** Names the zones that have a problem, or says that all are served. */
function zonesHeadline({ zones, zonesLeftOut }: ZonesBody, status: StatusBody): Headline {
  const troubled = zones.filter(({ serial, problems }) => serial === null || problems.length > 0)
  if (troubled.length > 0) {
    const names = formatList(troubled.map(({ zone }) => zone.replace(/\.$/, '')))
    return {
      isHurt: troubled.some(({ problems }) => problems.some(({ level }) => level === 'error')),
      heading: `${names} ${troubled.length === 1 ? 'needs' : 'need'} attention.`,
      lead: `Cause: ${troubled[0]!.problems[0]?.message ?? 'waiting for the first transfer'}.`,
    }
  }
  if (zones.length === 0)
    return { isHurt: false, heading: 'There are no zones yet.', lead: 'Add them to the configuration.' }
  const signed = zones.filter(({ keys }) => keys.length > 0).length
  const transferred = zones.filter(({ primaries }) => primaries.length > 0).length
  return {
    isHurt: false,
    // Green would say that all is well.
    isHealthy: !statusHeadline(status).isHurt,
    heading: `Serving ${formatCount(zones.length + zonesLeftOut, 'zone')}.`,
    lead: `${signed} signed with DNSSEC, ${transferred} transferred from a primary.`,
  }
}
