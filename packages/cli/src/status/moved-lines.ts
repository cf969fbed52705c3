import type { StatusBody } from '@windrose/api'
import { paint } from '@windrose/terminal'
import { formatFirst, formatPlainCount } from '@windrose/text'

/** The clients that a view has moved, perhaps only those of one service or site. They are served, so this is not a problem. */
export function movedLines({ views }: StatusBody, service?: string, site?: string): readonly string[] {
  if (views === undefined) return []
  const servicesByMove = new Map<string, string[]>()
  for (const { vantage, from, to, service: name } of views.moved) {
    if ((service ?? name) !== name || (site !== undefined && ![...from, ...to].includes(site))) continue
    const move = `the view of ${vantage} has moved clients from ${from.join(', ')} to ${to.join(', ')}`
    if (servicesByMove.get(move)?.push(name) === undefined) servicesByMove.set(move, [name])
  }
  const lines = [...servicesByMove].slice(0, SHOWN).map(([move, names]) => `${move}: ${formatFirst(names, SHOWN)}`)
  if (servicesByMove.size > SHOWN)
    lines.push(`and ${formatPlainCount(servicesByMove.size - SHOWN, 'more move')}: --json lists all`)
  if (views.servicesLeftOut > 0) {
    lines.push(`views were not compared yet for ${formatPlainCount(views.servicesLeftOut, 'service')}: run this again`)
  }
  return lines.map((line) => paint('yellow', line))
}

const SHOWN = 5
