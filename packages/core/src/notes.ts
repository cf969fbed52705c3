import { KINDS, NOTE_KINDS, type NoteKind, type StatusBody } from '@windrose/api'
import type { FoundNote } from '@windrose/fleet'

/** A note with its kind. */
export interface Note extends FoundNote {
  readonly kind: NoteKind
}

/** The lines of `status` that are no problems: a working installation may have them on purpose. They are not logged. */
export class Notes {
  readonly #shown = new Map<NoteKind, List>()
  readonly #tickets = new Map<NoteKind, List>()

  /** `list` is called for each status. If the kind is a ticket, `tickets` is called at every beat. */
  add(kind: NoteKind, list: List, tickets: List = list): void {
    this.#shown.set(kind, list)
    if (KINDS[kind].sentTo !== 'none') this.#tickets.set(kind, tickets)
  }

  get all(): readonly Note[] {
    return collect(this.#shown)
  }

  get tickets(): readonly Note[] {
    return collect(this.#tickets)
  }
}

type List = () => readonly FoundNote[]

/** The table of kinds has the notes in the order of their importance, and `status` shows only the first ones. */
function collect(lists: ReadonlyMap<NoteKind, List>): readonly Note[] {
  return NOTE_KINDS.flatMap(
    (kind) =>
      lists
        .get(kind)?.()
        .map((note) => ({ kind, ...note })) ?? [],
  )
}

/** A note as the status shows it. */
export function noteBody({ kind, about, message }: Note): StatusBody['notes'][number] {
  return { kind, service: about.services?.[0], team: about.team, about, message }
}
