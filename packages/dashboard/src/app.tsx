import type { StatusBody } from '@windrose/api'
import { formatBuild } from '@windrose/api'
import { formatClock, statusHeadline } from '@windrose/messages'
import { formatRoughDuration } from '@windrose/text'
import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { type LiveStatus, useLive } from './client/live.ts'
import { PageSessionContext, useOwnSession } from './client/session.ts'
import { GapsContext } from './client/use-response.ts'
import { MainMessage } from './common/main-message.tsx'
import { DrainView } from './drain/drain-view.tsx'
import { DialogHolder } from './drain/page-dialog.tsx'
import { UnconfirmedChanges } from './drain/unconfirmed.tsx'
import { ExplainView } from './explain/explain-view.tsx'
import { FleetView } from './fleet/fleet-view.tsx'
import { IncidentView } from './incident/incident-view.tsx'
import { NowView } from './now/now-view.tsx'
import { linkTo, useRoute } from './route.ts'
import { Search } from './search.tsx'
import { ServiceView } from './service/service-view.tsx'
import { CurrentUser, SignInDialog, SignInView } from './sign-in.tsx'
import { TeamChoice, UnknownTeam, useIsUnknown } from './team-choice.tsx'
import { ThemeButton } from './theme.tsx'
import { TimelineView } from './timeline/timeline-view.tsx'
import { TrafficView } from './traffic/traffic-view.tsx'
import { ZonesView } from './zones/zones-view.tsx'

interface View {
  /** The title in the menu; empty for views that are reached only by links and the search. */
  readonly title: string
  /** It can be limited to a team. The others need the whole status: a drain of a site moves the clients of all teams. */
  readonly hasTeams?: boolean
  readonly View: (props: { readonly status: StatusBody; readonly asked: URLSearchParams }) => JSX.Element
}

/** Views by their name in the URL. */
const VIEWS: Readonly<Record<string, View>> = {
  now: { title: 'Now', View: NowView, hasTeams: true },
  explain: { title: 'Explain', View: ExplainView },
  drain: { title: 'Drain', View: DrainView },
  traffic: { title: 'Traffic', View: TrafficView },
  zones: { title: 'Zones', View: ZonesView },
  fleet: { title: 'Fleet', View: FleetView },
  timeline: { title: 'Timeline', View: TimelineView, hasTeams: true },
  incident: { title: '', View: IncidentView },
  service: { title: '', View: ServiceView },
}

/** The whole page: the menu, the search, the sign-in and the chosen view. */
export function App(): JSX.Element {
  const session = useOwnSession()
  const isStranger = session.access === 'none'
  const hasEnded = session.access === 'ended'
  const { view, asked } = useRoute()
  const { View, hasTeams = false } = VIEWS[view]?.View === undefined ? VIEWS['now']! : VIEWS[view]
  const team = (hasTeams && asked.get('team')) || undefined
  const live = useLive(session, team)
  const { status } = live
  const isUnknownTeam =
    useIsUnknown(session.access !== 'open' || live.link === 'live' ? undefined : team) && live.link !== 'live'
  // The choice stays, and keeps the focus, while the status of another team loads.
  const teams = useRef(status?.teams)
  if (status !== undefined) teams.current = status.teams
  const headline = status && live.link !== 'lost' ? statusHeadline(status) : undefined
  return (
    <PageSessionContext value={session}>
      <button type="button" class="skip" onClick={() => document.querySelector('main')?.focus()}>
        Skip to content
      </button>
      <header class={headline?.isHurt ? 'top alarmed' : 'top'}>
        <div class="wide">
          <b class="brand">windrose</b>
          <nav aria-label="Views">
            {Object.entries(VIEWS).map(
              ([name, { title, View: Component }]) =>
                title !== '' && (
                  <a key={name} href={linkTo(name)} aria-current={Component === View ? 'page' : undefined}>
                    {title}
                  </a>
                ),
            )}
          </nav>
          {status !== undefined && <Search />}
          {!isStranger && <LiveMark {...live} />}
          {!isStranger && <CurrentUser />}
        </div>
        {/* Now begins with the same sentence. */}
        {headline?.isHurt && View !== NowView && (
          <a class={live.link === 'stale' ? 'alarm aged' : 'alarm'} href={linkTo('now', { team: team ?? '' })}>
            <p class="wide" role="status">
              <b>{headline.heading}</b> <u class="whole">Show details</u>
            </p>
          </a>
        )}
      </header>
      <main id="main" tabIndex={-1}>
        {isStranger && <SignInView />}
        {!isStranger && hasTeams && teams.current && <TeamChoice teams={teams.current} view={view} asked={asked} />}
        {isUnknownTeam && <UnknownTeam team={team!} />}
        {hasEnded && (
          <MainMessage isHurt={false} heading="Status unknown: your session has ended." lead="Sign in again." />
        )}
        {session.access === 'open' && !isUnknownTeam && live.link === 'lost' && <Lost {...live} />}
        {isStranger || isUnknownTeam ? undefined : status === undefined ? (
          live.link === 'loading' && (
            <MainMessage isHurt={false} heading="Connecting …" lead="Waiting for the status of this server." />
          )
        ) : (
          <div
            class={{ loading: '', live: '', stale: 'aged', lost: 'aged old' }[live.link]}
            inert={live.link === 'lost'}
          >
            <UnconfirmedChanges status={status} />
            <GapsContext value={live.gaps}>
              <DialogHolder>
                <View status={status} asked={asked} />
              </DialogHolder>
            </GapsContext>
          </div>
        )}
      </main>
      {status !== undefined && (
        <footer class="wide foot">
          <span>
            Served by {status.servers[0]?.vantage}/{status.servers[0]?.name}, windrose {formatBuild(status)}, revision{' '}
            {status.config.revision}
          </span>
          <span>All times are UTC</span>
          <ThemeButton />
        </footer>
      )}
      {(session.waiting || hasEnded) && <SignInDialog tokenFile={status?.tokenFile} />}
    </PageSessionContext>
  )
}

/** Shown above the view when the connection is lost, because old data must never look healthy. */
function Lost({ ageMs, status }: LiveStatus): JSX.Element {
  const since = status === undefined ? '' : ` since ${formatClock(status.now)} UTC`
  const others =
    status?.servers.slice(1).filter(({ dashboard, state }) => dashboard !== null && state !== 'silent') ?? []
  const below = status === undefined ? '' : ' The data below is out of date.'
  return (
    <MainMessage
      isHurt={false}
      heading={`Status unknown: no connection to this server${since}.`}
      lead={`No update for ${formatRoughDuration(ageMs)}. DNS may still be working.${below}`}
    >
      <div class="actions">
        {others.map(({ vantage, name, dashboard }) => (
          <a key={`${vantage}/${name}`} href={`${dashboard}/${location.hash}`}>
            Switch to {vantage}/{name}
          </a>
        ))}
        <span class="faint">Reconnecting automatically.</span>
      </div>
    </MainMessage>
  )
}

function LiveMark({ link, ageMs, status }: LiveStatus): JSX.Element {
  const text = {
    loading: 'connecting',
    live: 'live',
    stale: `${formatRoughDuration(ageMs)} old`,
    lost: 'disconnected',
  }[link]
  return (
    <div class={`live ${link}`}>
      <i />
      {text}
      {status !== undefined && <b>{formatClock(status.now)} UTC</b>}
    </div>
  )
}
