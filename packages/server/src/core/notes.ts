import { KINDS, type NoteKind, type StatusBody } from '@windrose/api'
import type { FoundNote } from '@windrose/fleet'

export interface Note extends FoundNote {
  readonly kind: NoteKind
}

/** The lines of `status` that are no problems: a working installation may have them on purpose. They are not logged. */
export class Notes {
  readonly #sources = new Map<NoteKind, () => readonly FoundNote[]>()

  /** `list` is called for each status. If the kind is a ticket, it is also called at every beat. */
  add(kind: NoteKind, list: () => readonly FoundNote[]): void {
    this.#sources.set(kind, list)
  }

  get all(): readonly Note[] {
    return this.#list(() => true)
  }

  get tickets(): readonly Note[] {
    return this.#list((kind) => KINDS[kind].message !== 'none')
  }

  #list(isWanted: (kind: NoteKind) => boolean): readonly Note[] {
    return [...this.#sources].flatMap(([kind, list]) => (isWanted(kind) ? list().map((one) => ({ kind, ...one })) : []))
  }
}

export function noteBody({ kind, about, message }: Note): NonNullable<StatusBody['notes']>[number] {
  return { kind, service: about.services?.[0], team: about.team, about, message }
}
