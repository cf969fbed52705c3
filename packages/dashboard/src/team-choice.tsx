import type { JSX } from 'preact'
import { useResponse } from './client/use-response.ts'
import { MainMessage } from './common/main-message.tsx'
import { linkTo, type PageRoute } from './route.ts'

interface TeamChoiceProps extends PageRoute {
  readonly teams: readonly string[]
}

/** Limits the view to one team. The choice is a parameter of the URL, so a team can keep a link to its own page. */
export function TeamChoice({ teams, view, asked }: TeamChoiceProps): JSX.Element {
  const choose = (team: string): void => {
    location.hash = linkTo(view || 'now', { ...Object.fromEntries(asked), team })
  }
  return (
    <div class="wide team">
      <label>
        Team
        <select value={asked.get('team') ?? ''} onChange={(event) => choose(event.currentTarget.value)}>
          <option value="">All teams</option>
          {teams.map((name) => (
            <option key={name}>{name}</option>
          ))}
        </select>
      </label>
    </div>
  )
}

/** Whether the server lacks this team. A stream of events does not tell the page why it was refused. */
export function useIsUnknown(team: string | undefined): boolean {
  const { body } = useResponse('GET /api/v1/teams', team === undefined ? undefined : {}, team)
  return body?.teams.every(({ name }) => name !== team) ?? false
}

/** The view for a team that the server does not have. */
export function UnknownTeam({ team }: { readonly team: string }): JSX.Element {
  return (
    <MainMessage
      isHurt={false}
      heading={`There is no team "${team}".`}
      lead="The platform may have renamed or removed it."
    >
      <div class="actions">
        <a href={linkTo('now', { team: '' })}>Show all services</a>
      </div>
    </MainMessage>
  )
}
