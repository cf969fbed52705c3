import type { StatusBody } from '@windrose/api'
import { formatClock, formatClockRange, formatHourMinute } from '@windrose/messages'
import { parsePoolId } from '@windrose/text'
import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { changeMarkOf, progressOf, useResponse } from '../client/use-response.ts'
import { Filter, matchesFilter } from '../common/filter.tsx'
import { worstFirst } from '../common/first-rows.tsx'
import { MainMessage } from '../common/main-message.tsx'
import { Switch } from '../common/switch.tsx'
import { scaleTime, type TimeScale } from '../common/time-scale.ts'
import { IncidentList } from '../incident/incident-list.tsx'
import { colourSites } from '../map/site-colours.ts'
import { linkTo } from '../route.ts'
import { Chip } from '../sites/site-table.tsx'
import { ChangeList } from './change-list.tsx'
import { listChanges, type TimelineEvent } from './changes.ts'
import { foldChanges } from './fold-changes.ts'
import { beforeOutages, timelineHeadline } from './headline.ts'
import { layLabels, layLanes, type TimelineMark } from './lanes.ts'
import { limitEvents } from './limit-events.ts'

interface TimelineViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

const SPANS = { hour: 3_600_000, day: 86_400_000, week: 7 * 86_400_000 } as const
const SPAN_WORDS = { hour: 'Hour', day: 'Day', week: 'Week' } as const

const KINDS = {
  health: 'Health',
  override: 'Overrides',
  configuration: 'Configuration',
  source: 'Sources',
  problem: 'Problems',
} as const

/** Shows changes on a timeline. */
export function TimelineView({ status, asked }: TimelineViewProps): JSX.Element {
  const span = (['day', 'week'] as const).find((candidate) => candidate === asked.get('span')) ?? 'hour'
  const [off, setOff] = useState<readonly TimelineEvent['kind'][]>([])
  const [filter, setFilter] = useState('')
  const now = Date.parse(status.now)
  const from = new Date(Math.floor(now / 60_000) * 60_000 - SPANS[span]).toISOString()
  // A new request would empty the page, so its start stays while the span does.
  const askedFrom = useMemo(() => from, [span])
  const mark = changeMarkOf(status)
  const { team } = status
  const health = useResponse('GET /api/v1/transitions', { limit: 1000, from: askedFrom }, mark)
  const past = useResponse('GET /api/v1/incidents', { limit: 100, team }, mark)
  const incidents = (past.body?.incidents ?? []).filter(({ upAt }) => upAt === null || upAt > from)
  const auditFrom = beforeOutages(incidents, askedFrom, SPANS[span])
  const audit = useResponse('GET /api/v1/audit', { limit: 1000, from: auditFrom }, mark)
  const failing = useResponse('GET /api/v1/status', { verdict: 'down', team }, mark)
  const { missing, isOld } = progressOf(health, past, audit, failing)
  // Empty lanes would say that nothing has happened.
  if (missing !== undefined) return <MainMessage isHurt={false} heading="Timeline" lead={missing} />
  const all = limitEvents(status, { ...health.body!, ...audit.body!, incidents })
  const happened = {
    transitions: all.transitions.filter(({ at }) => at >= from),
    actions: all.actions.filter(({ at }) => at >= from),
    sources: (all.sources ?? []).filter(({ at }) => at >= from),
    incidents,
    problems: status.problems,
    isDown: downIn(failing.body!),
  }
  const changes = listChanges(happened, now).filter(
    ({ kind, subject, text, detail, names = [] }) =>
      !off.includes(kind) && matchesFilter([subject, text, detail, ...names], filter),
  )
  const scale = scaleTime(Date.parse(from), now)
  const isYoung = status.startedAt > from
  const heading = timelineHeadline(all, span, now, status, isYoung ? status.startedAt : undefined)
  return (
    <>
      <MainMessage isHurt={false} isOld={isOld} {...heading} />
      <div class="wide stack" aria-busy={isOld}>
        <section>
          <div class="head">
            <h2>{formatClockRange(scale.start, now)}</h2>
            <Switch
              legend="Time range"
              choices={SPAN_WORDS}
              value={span}
              onChoice={(chosen) => {
                location.hash = linkTo('timeline', { span: chosen })
              }}
            />
          </div>
          <Lanes
            sites={status.sites}
            lanes={layLanes(happened, scale.start, now)}
            scale={scale}
            startedAt={Date.parse(status.startedAt)}
          />
          {isYoung && (
            <p class="note">
              The lines of the sites begin at {formatClock(status.startedAt, now)}, when this server started.
            </p>
          )}
        </section>
        {past.body!.incidents.length > 0 && <IncidentList incidents={past.body!.incidents} />}
        <section>
          <div class="head">
            <h2>Events</h2>
            <Filter value={filter} onInput={setFilter} />
            <fieldset class="kinds">
              <legend class="hidden">Show</legend>
              {Object.entries(KINDS).map(([kind, words]) => (
                <label key={kind}>
                  <input
                    type="checkbox"
                    checked={!off.includes(kind as TimelineEvent['kind'])}
                    onChange={({ currentTarget: { checked } }) =>
                      setOff(
                        checked ? off.filter((hidden) => hidden !== kind) : [...off, kind as TimelineEvent['kind']],
                      )
                    }
                  />
                  {words}
                </label>
              ))}
            </fieldset>
          </div>
          <ChangeList changes={foldChanges(changes)} />
        </section>
      </div>
    </>
  )
}

/** Whether an endpoint is among those of a status that are down. If that list is cut off, the count of its site decides. */
function downIn({ endpoints, endpointsLeftOut, sites }: StatusBody): (endpoint: string) => boolean {
  const listed = new Set(endpoints.map(({ id }) => id))
  return (id) =>
    endpointsLeftOut === 0
      ? listed.has(id)
      : sites.some((site) => site.name === parsePoolId(id).site && site.endpoints.down > 0)
}

interface LanesProps {
  readonly sites: StatusBody['sites']
  readonly lanes: ReturnType<typeof layLanes>
  readonly scale: TimeScale
  /** Epoch milliseconds. The server has not seen the sites healthy before that. */
  readonly startedAt: number
}

/** With more sites than this, only those with events have a lane. */
const LANES = 8

/** The events of the list below on a time scale, so that related events are above each other. */
function Lanes({ sites, lanes, scale, startedAt }: LanesProps): JSX.Element {
  const colours = colourSites(sites)
  const hasEvents = ({ name }: (typeof sites)[number]): boolean => lanes.sites.has(name)
  const shown = worstFirst(sites.length <= LANES ? sites : sites.filter(hasEvents), (site) =>
    site.endpoints.down > 0 ? 2 : hasEvents(site),
  )
  const left = sites.length - shown.length
  return (
    <div class="lanes" style={{ '--step': scale.at(scale.start + scale.stepMs), '--started': scale.at(startedAt) }}>
      {shown.map(({ name }) => (
        <Lane key={name} marks={lanes.sites.get(name) ?? []} scale={scale} colour={colours.get(name)}>
          <Chip colour={colours.get(name)} />
          {name}
        </Lane>
      ))}
      {left > 0 && (
        <Lane marks={[]} scale={scale}>
          {left} {shown.length > 0 ? 'other sites' : 'sites'}
        </Lane>
      )}
      <Lane marks={lanes.overrides} scale={scale}>
        Overrides
      </Lane>
      <Lane marks={lanes.loads} scale={scale}>
        Configuration
      </Lane>
      <span />
      <div class="lane scale" aria-hidden="true">
        {scale.ticks.map((tick) => (
          <span key={tick} style={{ '--a': scale.at(tick) }}>
            {formatHourMinute(tick, scale.stepMs)}
          </span>
        ))}
        <span style={{ '--a': '100%' }}>now</span>
      </div>
    </div>
  )
}

interface LaneProps {
  readonly marks: readonly TimelineMark[]
  readonly scale: TimeScale
  readonly colour?: string | undefined
  readonly children: JSX.Element | string | readonly (JSX.Element | string | number)[]
}

function Lane({ marks, scale, colour, children }: LaneProps): JSX.Element {
  return (
    <>
      <div class="lane-name">{children}</div>
      <div class="lane">
        {colour !== undefined && <i class="well" style={{ '--c': colour }} />}
        {marks.map(({ from, to, kind, text }) => (
          <i key={`${from} ${kind}`} class={kind} style={{ '--a': scale.at(from), '--b': scale.at(to) }} title={text} />
        ))}
        {layLabels(marks, scale.start, scale.end).map(({ from, to, text, isEarly }) => (
          <small key={to} class={isEarly ? '' : 'n'} style={{ '--a': scale.at(from), '--b': scale.at(to) }}>
            {text}
          </small>
        ))}
      </div>
    </>
  )
}
