import { type AnyKind, KINDS, NOTE_KINDS } from '../../packages/api/src/problems.ts'
import { INHIBITIONS, RETURN_MS, SOON_MS } from '../../packages/fleet/src/problems/inhibitions.ts'
import { formatSpan } from '../../packages/text/src/index.ts'
import { type Blocks, formatTable, markCode } from './blocks.ts'
import { MEANINGS } from './meanings.ts'

/** The kinds of message that every receiver gets, the problems that are tickets, the notes, and the inhibitions. */
export function kindBlocks(): Blocks {
  const all = Object.entries(KINDS).map(([kind, rules]) => ({
    ...rules,
    kind,
    meaning: MEANINGS[kind as AnyKind],
    isNote: NOTE_KINDS.some((note) => note === kind),
    link: `[\`${kind}\`](how-to/troubleshooting.md#${kind})`,
  }))
  const meaningOf = ({ kind, meaning }: (typeof all)[number]): string => {
    if (meaning === undefined) throw new Error(`the kind ${kind} needs a line in scripts/reference/meanings.ts`)
    return markCode(meaning)
  }
  const sent = all.filter(({ sentTo }) => sentTo !== 'none')
  const pages = sent.filter(({ sentTo }) => sentTo === 'all')
  const tickets = sent.filter(({ sentTo, isNote }) => sentTo === 'tickets' && !isNote)
  const notes = all.filter(({ isNote }) => isNote)
  return {
    pages: formatTable(
      ['`kind`', '`severity`', 'sent when'],
      pages.map((entry) => [entry.link, `\`${entry.severity}\``, meaningOf(entry)]),
    ),
    inhibitions: formatTable(
      ['sources', 'targets', 'with the same', 'only'],
      INHIBITIONS.map(({ sources, targets, equal, isBrief, isForPeople, isForReturns }) => [
        ...[sources, targets].map((names) => names.map((name) => `\`${name}\``).join(', ')),
        equal,
        [
          isForPeople && 'with `page_after`',
          isBrief && `within ${formatSpan(SOON_MS)}`,
          isForReturns && `for ${formatSpan(RETURN_MS)} of a repeated failure`,
        ]
          .filter(Boolean)
          .join(', '),
      ]),
    ),
    tickets: tickets.map(({ link }) => link).join(',\n'),
    notes: formatTable(
      ['`kind`', 'ticket', 'meaning'],
      notes.map((entry) => {
        const when = entry.delayMs === 0 ? 'at once' : `after ${formatSpan(entry.delayMs)}`
        return [...(entry.sentTo === 'none' ? [`\`${entry.kind}\``, 'no'] : [entry.link, when]), meaningOf(entry)]
      }),
    ),
  }
}
