import { packTeam } from '@windrose/config'
import { CommandFailure, ExitCode } from '@windrose/terminal'

/** Does the work of a verb on the platform's file. If that is refused and has the shape of a team's file, the error says so. */
export async function advisingTeam<Result>(file: string, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work()
  } catch (error) {
    if (error instanceof CommandFailure && error.code === ExitCode.refused && 'files' in packTeam(file))
      error.message += `. If ${file} is the file of a team, add --team TEAM`
    throw error
  }
}
