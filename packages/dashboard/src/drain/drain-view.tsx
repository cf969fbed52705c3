import type { StatusBody } from '@windrose/api'
import { percentInForce, readPercent } from '@windrose/text'
import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { MainMessage } from '../common/main-message.tsx'
import { linkTo } from '../route.ts'
import { listCovering } from './chosen-drain.ts'
import { DrainPreview } from './drain-preview.tsx'
import { useRights } from './rights.ts'

interface DrainViewProps {
  readonly status: StatusBody
  readonly asked: URLSearchParams
}

/** The form that chooses a site, its services and a share, above the preview of that drain. */
export function DrainView({ status, asked }: DrainViewProps): JSX.Element {
  const { services } = status
  const { teams, mayDrainAt, mayDrainAll, mayOverride } = useRights(status)
  const sites = status.sites.filter(({ name }) => mayDrainAt(name))
  const linkedSite = asked.get('site')
  const site = linkedSite !== null && mayDrainAt(linkedSite) ? linkedSite : (sites[0]?.name ?? '')
  const all = mayDrainAll ? [{ name: '', title: 'All services' }] : []
  const groups = teams?.map((team) => ({ name: `team:${team}`, title: `All services of ${team}` })) ?? all
  const own = services.filter(({ name }) => mayOverride(name))
  const wanted = asked.get('service') ?? ''
  /** Empty for all services, and `team:NAME` for those of a team. */
  const service =
    mayOverride(wanted) || groups.some(({ name }) => name === wanted) ? wanted : ([...groups, ...own][0]?.name ?? '')
  const linked = asked.get('share') ?? ''
  // The preview and its button follow each key. The address follows only when the field is left.
  const [typed, type] = useState<string>()
  useEffect(() => type(undefined), [linked, site, service])
  const inForce = percentInForce(listCovering(status, site, service))
  const share = typed ?? (linked || `${inForce ?? 100}`)
  const percent = readPercent(`${share}%`)
  const go = (change: Readonly<Record<string, string>>): void => {
    location.hash = linkTo('drain', { site, service, share: linked, ...change })
  }
  if (sites.length === 0) return <MainMessage isHurt={false} heading="There are no sites to drain." lead="" />
  return (
    <>
      <div class="wide fields">
        <Choice label="Site" value={site} among={sites} onChoice={(name) => go({ site: name })} />
        <Choice
          label="Service"
          value={service}
          among={[...groups, ...own]}
          onChoice={(name) => go({ service: name })}
        />
        <label>
          Clients to move, in %
          <input
            type="number"
            min={1}
            max={100}
            value={share}
            onInput={(event) => type(event.currentTarget.value)}
            onChange={(event) => go({ share: event.currentTarget.value })}
          />
        </label>
      </div>
      {percent === undefined ? (
        <MainMessage isHurt={false} heading="Cannot preview this share." lead="Enter a whole number from 1 to 100." />
      ) : (
        <DrainPreview key={`${site} ${service}`} {...{ status, site, service, percent }} />
      )}
    </>
  )
}

interface ChoiceProps {
  readonly label: string
  readonly value: string
  readonly among: readonly { readonly name: string; readonly title?: string }[]
  readonly onChoice: (name: string) => void
}

function Choice({ label, value, among, onChoice }: ChoiceProps): JSX.Element {
  return (
    <label>
      {label}
      <select name={label.toLowerCase()} value={value} onChange={(event) => onChoice(event.currentTarget.value)}>
        {among.map(({ name, title = name }) => (
          <option key={name} value={name}>
            {name === title || /^(team:|$)/.test(name) ? title : `${name}, ${title}`}
          </option>
        ))}
      </select>
    </label>
  )
}
