import type { StatusBody } from '@windrose/api'
import type { Contacts, ServerContact } from '../../evidence/contacts.ts'
import type { NoticeSample } from '../../evidence/notice.ts'
import { placesOf } from '../../evidence/truth.ts'
import { KEPT, type Ruling } from '../../ruling.ts'

/**
 * Judges promise A6: a server that hears fewer than half of the vantages calls no site down, and only such a server calls itself isolated.
 */
export function judgeMinority({ world, notice, sender, breaks }: NoticeSample, contacts: Contacts): Ruling {
  const server = world.server(notice.from.name)
  const count = (isHeard: (contact: ServerContact) => boolean): number =>
    placesOf(world.machines.flatMap((machine) => (isHeard(contacts.between(server, machine)) ? machine.member : [])))
      .length
  if (notice.kind === 'isolated') {
    if (notice.subject !== notice.from.site) return breaks('that is another vantage')
    return 2 * count(({ sureMs }) => sureMs > 0) < count(() => true) ? KEPT : breaks('it hears half of the vantages')
  }
  // Without a store it hears nobody in any case, and may name the only other site that has failed since.
  const lost = sender.problems.find(({ kind, level }) => kind === 'stores_lost' && level === 'error')
  const isFurther = ({ site, downAt }: StatusBody['incidents'][number]): boolean =>
    site !== notice.subject && site !== notice.from.site && downAt > lost!.since
  const foreign = Number(notice.subject !== notice.from.site)
  if (lost !== undefined && foreign + sender.incidents.filter(isFurther).length <= 1) return KEPT
  // A server that has never heard of a place cannot count it.
  const known = new Set([...sender.servers, ...sender.agents].map(({ vantage }) => vantage)).size
  return 2 * count(({ isLost }) => !isLost) < known ? breaks('it hears fewer than half of the vantages') : KEPT
}
