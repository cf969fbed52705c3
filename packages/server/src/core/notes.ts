import type { StatusBody } from '@windrose/api'

export type Note = NonNullable<StatusBody['notes']>[number]

/** The lines of `status` that are no problems: a working installation may have them on purpose. They are neither logged nor sent. */
export class Notes {
  readonly #sources: (() => readonly Note[])[] = []

  /** `list` is called for each status. */
  add(list: () => readonly Note[]): void {
    this.#sources.push(list)
  }

  get all(): readonly Note[] {
    return this.#sources.flatMap((list) => list())
  }
}
