import type { ExplainedDecisionBody, ExplanationBody, Input, SiteBody, StatusBody } from '@windrose/api'
import {
  answersOf,
  decidedSites,
  decisionAt,
  explainHeadline,
  formatLearntEntry,
  formatRoute,
  isClientCode,
  nameCountry,
  titlesOf,
  withCountry,
} from '@windrose/messages'
import { formatCount, formatPercent, parseEndpointId } from '@windrose/text'
import type { JSX, TargetedSubmitEvent } from 'preact'
import { useState } from 'preact/hooks'
import { changeMarkOf, useResponse } from '../client/use-response.ts'
import { useFirstRows, worstFirst } from '../common/first-rows.tsx'
import { MainMessage } from '../common/main-message.tsx'
import { ClientWorldMap } from '../map/client-map.tsx'
import { MapNote } from '../map/map-captions.tsx'
import { colourSites } from '../map/site-colours.ts'
import { linkTo } from '../route.ts'
import { Chip } from '../sites/site-table.tsx'
import { AreaParts } from './area-parts.tsx'

interface ExplainViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

/** Explains why a client gets its answer, or why it got one earlier. */
export function ExplainView({ status, asked }: ExplainViewProps): JSX.Element {
  const question = questionOf(asked)
  const { body, error, isOld } = useResponse('GET /api/v1/explain', question, changeMarkOf(status))
  const { body: known } = useResponse('GET /api/v1/services', question === undefined ? {} : undefined)
  const name = asked.get('name') ?? body?.question.name ?? known?.services.flatMap(({ names }) => names)[0] ?? ''
  const area = body && 'classes' in body ? body : undefined
  const explanation = body && 'classes' in body ? body.classes[0]?.explanation : body
  const headline = body && explainHeadline(body, titlesOf(status.sites))
  const waiting =
    question === undefined ? 'Enter a name, and the address, network or country of a client.' : 'Loading …'
  return (
    <>
      <QuestionForm key={`${name} ${asked}`} name={name.replace(/\.$/, '')} asked={asked} />
      <MainMessage
        isHurt={false}
        isOld={isOld}
        heading={headline?.heading ?? 'Explain the answer that a client gets.'}
        lead={headline?.lead ?? error ?? waiting}
      >
        {area !== undefined && <AreaParts area={area} colours={colourSites(status.sites)} />}
      </MainMessage>
      {explanation !== undefined && <Explanation body={explanation} status={status} />}
    </>
  )
}

/** The address also has parameters of the whole page, such as the team. */
const ASKED = ['name', 'type', 'client', 'resolver', 'classes', 'at', 'code']

/** The question for the server, if the address has one. A code from a support ticket stands for the client and the time. */
function questionOf(asked: URLSearchParams): Input<'GET /api/v1/explain'> | undefined {
  const given = [...asked].filter(([key]) => ASKED.includes(key))
  if (given.length === 0) return undefined
  const { client: text = '', ...question } = Object.fromEntries(given)
  const client = withCountry(text)
  return client === '' ? question : { ...question, [isClientCode(client) ? 'code' : 'client']: client }
}

interface QuestionFormProps {
  readonly name: string
  readonly asked: URLSearchParams
}

function QuestionForm({ name, asked }: QuestionFormProps): JSX.Element {
  const ask = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const fields = [...new FormData(event.currentTarget)].map(([key, value]) => [key, String(value).trim()])
    location.hash = linkTo('explain', Object.fromEntries(fields))
  }
  return (
    <form class="wide fields" onSubmit={ask}>
      <label>
        Name
        <input name="name" required defaultValue={name} />
      </label>
      <label>
        Type
        <select name="type">
          {['A', 'AAAA', 'HTTPS', 'TXT'].map((type) => (
            <option key={type} selected={type === asked.get('type')}>
              {type}
            </option>
          ))}
        </select>
      </label>
      <label>
        Client: address, network, country or code
        <input name="client" placeholder="198.51.100.0/24 or DE" defaultValue={asked.get('client') ?? ''} />
      </label>
      <button type="submit" class="main">
        Explain
      </button>
    </form>
  )
}

interface ExplanationProps {
  readonly body: ExplanationBody
  readonly status: StatusBody
}

function Explanation({ body, status }: ExplanationProps): JSX.Element {
  const { sites, listen } = status
  const { rcode, answers } = body.response
  const { place, past } = body
  const steered = body.names.flatMap((name) => decisionAt(name) ?? [])
  const last = steered.at(-1)
  const answered = last === undefined ? [] : decidedSites(last)
  const near = [...answered, ...(last?.clientClass?.sites ?? [])]
  return (
    <div class="wide cols">
      <div class="stack">
        {steered.map((decided, i) => (
          <EndpointTable key={i} decided={decided} sites={sites} />
        ))}
        {place?.latitude !== undefined && answered.length > 0 && (
          <section>
            <ClientWorldMap
              place={place}
              sites={sites.filter(({ name }) => near.includes(name))}
              decided={last!}
              colours={colourSites(sites)}
            />
            <MapNote status={status}>
              The square marks the client's location:{' '}
              {place.from === 'country'
                ? `the centre of ${nameCountry(place.country ?? '')}`
                : (place.city ?? place.prefix)}
              .
            </MapNote>
          </section>
        )}
      </div>
      <div class="stack">
        <section>
          <div class="head">
            <h2>DNS response</h2>
            {past === undefined && <CopyAsDig question={body.question} listen={listen} />}
          </div>
          <pre>{answers.length === 0 ? `${rcode}, no records` : answers.join('\n')}</pre>
          {past?.notes.map((note) => (
            <p key={note} class="note">
              Changed since then: {note}.
            </p>
          ))}
        </section>
        {steered.map(({ decision }, i) => (
          <Steps key={i} trace={decision.trace} />
        ))}
      </div>
    </div>
  )
}

type Decision = ExplainedDecisionBody['decision']

function Steps({ trace }: Pick<Decision, 'trace'>): JSX.Element {
  const [shown, more] = useFirstRows(trace, 20, 'steps')
  return (
    <section>
      <h2>Decision steps</h2>
      <dl class="facts">
        {shown.map(({ stage, text }) => (
          <div key={text}>
            <dt>{stage}</dt>
            <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {more}
    </section>
  )
}

interface EndpointTableProps {
  readonly decided: ExplainedDecisionBody
  readonly sites: readonly SiteBody[]
}

/** A service may have thousands of endpoints. */
const SHOWN = 30

function EndpointTable({ decided, sites }: EndpointTableProps): JSX.Element {
  const { decision, clientClass, down = [] } = decided
  const colours = colourSites(sites)
  const rows = [
    ...[...sharesOf(answersOf(decided))].map(([id, share]) => ({ id, share, reason: '' })),
    ...worstFirst(decision.leftOut, ({ state }) => state === 'down' || state === 'forced-down').map(
      ({ endpoint, reason }) => ({
        id: endpoint,
        share: 0,
        reason,
      }),
    ),
  ]
  const [shown, more] = useFirstRows(rows.slice(0, SHOWN), 6, 'endpoints')
  const routes = new Map(clientClass?.routes?.map((route) => [route.site, formatRoute(route)]))
  return (
    <section>
      <h2>Endpoints</h2>
      {clientClass?.learnt !== undefined && <p>Measured by real users: {formatLearntEntry(clientClass.learnt)}.</p>}
      <table class="cards">
        <thead>
          <tr>
            <th>Endpoint</th>
            <th>Distance</th>
            <th>Outcome</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(({ id, share, reason }) => {
            const { site, endpoint } = parseEndpointId(id)
            const isDown = down.includes(id)
            return (
              <tr key={id}>
                <td>
                  <Chip colour={isDown ? undefined : colours.get(site)} />
                  <b>{site}</b> <span class="mono">{endpoint}</span>
                </td>
                <td data-label="Distance">{routes.get(site)}</td>
                <td data-label="Outcome" class={isDown ? 'harm' : ''}>
                  {isDown && reason !== 'down' && (share > 0 ? 'down, but ' : 'down; ')}
                  {share > 0 && <b>answered</b>}
                  {share > 0 && share < 0.9995 && ` in ${formatPercent(share)} of the answers`}
                  {reason}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      {more}
      {rows.length > SHOWN && <p class="note">{formatCount(rows.length - SHOWN, 'more endpoint')} not listed.</p>}
    </section>
  )
}

/** The share of answers that contain an endpoint, by its id. */
function sharesOf(variants: Decision['variants']): ReadonlyMap<string, number> {
  const shares = new Map<string, number>()
  for (const { share, endpoints } of variants) {
    for (const id of endpoints) shares.set(id, (shares.get(id) ?? 0) + share)
  }
  return shares
}

interface CopyAsDigProps {
  readonly question: ExplanationBody['question']
  readonly listen: StatusBody['listen']
}

/** Copies the command that asks this server the same question, or shows it if the browser refuses. */
function CopyAsDig({ question: { name, type, client }, listen }: CopyAsDigProps): JSX.Element {
  const [outcome, setOutcome] = useState<'copied' | 'refused'>()
  const host = location.hostname.replace(/[[\]]/g, '')
  const port = /\d+$/.exec(listen[0] ?? '')?.[0] ?? '53'
  const command = `dig @${host} -p ${port} ${name} ${type}${client === undefined ? '' : ` +subnet=${client}`}`
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(command)
      setOutcome('copied')
    } catch {
      setOutcome('refused')
    }
  }
  if (outcome === 'refused') return <span class="mono">{command}</span>
  return (
    <button type="button" class="link" title={command} onClick={copy}>
      {outcome === 'copied' ? 'Copied' : 'Copy as dig'}
    </button>
  )
}
