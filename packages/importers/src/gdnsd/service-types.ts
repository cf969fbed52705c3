import { type Draft, section, type YamlValue } from '../draft.ts'
import { entryName } from '../names.ts'
import { addProbe, addScript, type Probe } from '../probe.ts'
import { GdnsdSettings, quoteEntry } from './settings.ts'
import type { VscfEntry, VscfHash } from './vscf.ts'

/**
 * Returns the checks of a service type, and creates them at the first use. Empty if the type is always up; undefined if it does
 * not exist.
 */
export type ServiceTypes = (name: string) => readonly YamlValue[] | undefined

/** Reads gdnsd's `service_types`, which become checks. */
export function readServiceTypes(draft: Draft, types: VscfHash): ServiceTypes {
  const known = new Map<string, readonly YamlValue[]>()
  return (name) => {
    const entry = types.get(name)
    if (entry !== undefined && !known.has(name)) known.set(name, checksOf(draft, entry))
    return known.get(name) ?? (name === 'up' ? [] : name === 'down' ? [draft.downCheck()] : undefined)
  }
}

function checksOf(draft: Draft, entry: VscfEntry): readonly YamlValue[] {
  const { key, position, above, beside } = entry
  const origin = { position, above: above ?? (beside === undefined ? undefined : [beside]) }
  const settings = new GdnsdSettings(draft, entry.value)
  const plugin = settings.text('plugin') ?? ''
  // These are the defaults of gdnsd.
  const interval = settings.number('interval') ?? 10
  const times = { interval, timeout: settings.number('timeout') ?? interval / 2 }
  const thresholds = ['up_thresh', 'down_thresh', 'ok_thresh'].map((name) => settings.number(name))
  const [rise = 20, fall = 10, tolerant = 10] = settings.flag('direct') ? [1, 1, 1] : thresholds
  const probe = (own: Probe): readonly YamlValue[] => [
    addProbe(draft, { ...times, rise, fall, tolerant, ...own }, origin, key),
  ]
  const port = settings.number('port')
  switch (plugin) {
    case 'null':
      return [draft.downCheck()]
    case 'static':
      return settings.text('state')?.toUpperCase() === 'DOWN' ? [draft.downCheck()] : []
    case 'http_status': {
      const path = settings.text('url_path')
      const host = settings.text('vhost')
      return probe({ type: 'http', port, path, host, status: settings.list('ok_codes')?.map(Number) ?? [200] })
    }
    case 'tcp_connect':
      return probe({ type: 'tcp', port })
    case 'extmon': {
      const command = (settings.list('cmd') ?? []).map(quoteForShell).join(' ')
      return probe({ type: 'command', command: [addScript(draft, key, command, position)] })
    }
    case 'extfile': {
      const hint = `PUT /api/v1/push/${entryName(key)}/ENDPOINT for each; an endpoint is down until its first push`
      draft.toDo(position, `service type ${key}: push the states that are in the file ${settings.text('file')}`, hint)
      return [draft.check(key, section({ type: 'push', ttl: '7d' }), origin)]
    }
    default: {
      const hint = 'write a check of the type command, and list it in the services'
      return (
        draft.leaveOut(position, `${quoteEntry(entry)}: windrose has no check like the plugin "${plugin}"`, hint) ?? []
      )
    }
  }
}

/** Quotes a word for the shell. The endpoint, which gdnsd inserts, is in a variable. */
function quoteForShell(word: string): string {
  if (/^[\w./:=@%+-]+$/.test(word) && !word.includes('%%ITEM%%')) return word
  const parts = word.split('%%ITEM%%').map((part) => (part === '' ? '' : `'${part.replaceAll("'", `'\\''`)}'`))
  return parts.join('"$WINDROSE_ENDPOINT"') || "''"
}
