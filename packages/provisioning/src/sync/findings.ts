import { CommandFailure, ExitCode } from '@windrose/terminal'
import type { FleetMember } from '../folder/member.ts'

/** What a look at the fleet has to say besides its steps. Each finding holds back only the steps that it concerns. */
export class SyncFindings {
  /** Why the machines cannot become what the folder records. */
  readonly obstacles: CommandFailure[] = []
  /** These change no exit code. */
  readonly notes: string[] = []
  /** The members that are set up, but do not work. */
  readonly unwell: FleetMember[] = []

  /** How many files differ between the folder and the machines, and stay so. */
  differences = 0

  /** `note` names these files, and how to settle them. */
  differ(count: number, note: string): void {
    this.differences += count
    this.notes.push(note)
  }

  block(message: string, code: ExitCode = ExitCode.refused): void {
    this.obstacles.push(new CommandFailure(message, code))
  }

  get exitCode(): ExitCode {
    return this.obstacles.reduce<number>((worst, { code }) => Math.max(worst, code), ExitCode.done) as ExitCode
  }
}
