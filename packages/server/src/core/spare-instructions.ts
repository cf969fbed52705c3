import type { Fleet, SavedFleet } from '@windrose/fleet'
import type { Log, StateFile } from '@windrose/system'
import type { ServerBase } from './server.ts'

/**
 * A second copy of the partial drains and the revocations. Release b7b9a8c8 rewrites the state file without them, so going back to
 * it would lose them for good. They are in the state file too, where release 3ca5e60c reads and clears them.
 *
 * An outdated copy brings nothing back: merging is a union, and a clearing outlasts its instruction.
 */
export class SpareInstructions {
  readonly #file: StateFile
  /** The content of the file as JSON; undefined if it is not known. */
  #written: string | undefined

  constructor(server: Pick<ServerBase, 'stateFile'>) {
    this.#file = server.stateFile('instructions.json')
  }

  /** Adds the content of the file to the fleet, which checks each entry. It is in force when this returns. */
  restore(fleet: Pick<Fleet, 'change' | 'overrides' | 'revoked'>, log: Log): void {
    const loss = 'its partial drains and revocations are lost unless state.json or a store has them'
    const content = this.#file.load(log, { loss })
    if (content === undefined) {
      // A damaged file is replaced by the next save.
      if (this.#file.read() === undefined) this.#written = JSON.stringify(NOTHING)
      return
    }
    const { partial, revoked } = content as Spare
    void fleet.change(fleet.overrides, { partial })
    void fleet.change(fleet.revoked, revoked)
  }

  /** Writes the file if its content has changed. Call it for one write at a time. */
  async save({ overrides, revoked = NOTHING.revoked }: SavedFleet): Promise<void> {
    const cleared = new Set(overrides.cleared.map(({ id }) => id))
    const spare: Spare = { partial: overrides.partial?.filter(({ id }) => !cleared.has(id)) ?? [], revoked }
    const text = JSON.stringify(spare)
    if (text === this.#written) return
    await this.#file.save(() => spare)
    this.#written = text
  }
}

type Spare = {
  readonly partial: NonNullable<SavedFleet['overrides']['partial']>
  readonly revoked: NonNullable<SavedFleet['revoked']>
}

const NOTHING: Spare = { partial: [], revoked: { made: [], cleared: [] } }
